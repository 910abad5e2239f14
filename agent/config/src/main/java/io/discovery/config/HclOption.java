package io.discovery.config;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Keys;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.parser.SourceKind;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;

/** The option {@code -hcl}: configuration keys on the command line. */
final class HclOption {
  static final String NAME = "-hcl";

  private HclOption() {}

  /** Returns the keys of the text, and adds what is wrong with it to the problems. */
  static Value.Obj parse(ConfigSchema schema, String text, Collection<Problem> problems) {
    try {
      Value.Obj object = Documents.readHcl(NAME, text.getBytes(StandardCharsets.UTF_8));
      object
          .members()
          .forEach(
              (key, member) -> {
                // These keys have an effect only in the files that the agent watches.
                if (schema.isFollowed(key) || SourceKind.DEFINITION_KEYS.contains(Keys.fold(key))) {
                  problems.add(refusal(key, member.keyAt()));
                }
              });
      return object;
    } catch (DocumentException e) {
      problems.add(e.problem());
      return new Value.Obj(Position.START, new LinkedHashMap<>());
    }
  }

  private static Problem refusal(String key, Position at) {
    return new Problem(
        NAME,
        at,
        key,
        "",
        "is read from files only, not from the -hcl option",
        "move it to a file in a -config-dir directory");
  }
}
