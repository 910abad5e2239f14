package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.time.Duration;
import java.util.List;

/** The keys of a check of the last Puppet run: {@code "puppet": {"max_age": "1h"}}. */
final class PuppetKeys {
  private static final DefinitionKey MAX_AGE =
      DefinitionKey.of("max_age", new ValueForm.Time(true))
          .byDefault("1h")
          .doc("The maximum age of the last run.");

  private static final DefinitionKey STATE_DIR =
      DefinitionKey.text(
              "state_dir",
              4096,
              ValueForm.Shape.of(
                  "/[^\\u0000]*", "is not an absolute path", "write \"/run/discovery/puppet\""))
          .byDefault("the agent's `puppet_state_dir`")
          .doc("The directory with the state of the last run.");

  private static final DefinitionKey PUPPET =
      DefinitionKey.of("puppet", new ValueForm.Part(List.of(MAX_AGE, STATE_DIR)))
          .doc("The requirements for the last Puppet run; `{}` uses the defaults.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("puppet", List.of(PUPPET), List.of(), true, PuppetKeys::read);

  private PuppetKeys() {}

  private static CheckKind read(Fields check, DefinitionPermissions trust) {
    Fields fields = check.childOrEmpty(PUPPET.name());
    Duration maxAge = fields.duration(MAX_AGE.name(), CheckKind.Puppet.DEFAULT_MAX_AGE);
    if (maxAge.isZero()) {
      MAX_AGE.refuse(fields, "must be greater than zero", "write \"max_age\": \"1h\"");
    }
    if (!trust.paths() && STATE_DIR.given(fields)) {
      STATE_DIR.refuse(
          fields,
          "paths are not accepted over the API",
          "remove it, declare the check in a file, or set puppet_state_dir for the whole agent");
      return new CheckKind.Puppet(maxAge, "");
    }
    return new CheckKind.Puppet(maxAge, STATE_DIR.text(fields));
  }
}
