package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check of the machine's resolver: {@code "resolver": {"unit": "dnsmasq"}}. */
final class ResolverKeys {
  private static final DefinitionKey DOMAIN =
      DefinitionKey.text(
              "domain",
              200,
              ValueForm.Shape.of(
                  "[A-Za-z0-9_][A-Za-z0-9_.-]*", "is not a domain", "write \"discovery\""))
          .byDefault("the agent's `domain`")
          .doc("The domain that the resolver must forward.");

  private static final DefinitionKey FILE =
      DefinitionKey.text(
              "file",
              ValueForm.Shape.of(
                  "/[^\\u0000]*",
                  "is not an absolute path",
                  "write \"/etc/dnsmasq.d/discovery.conf\""))
          .doc("The file that configures the forwarding.");

  private static final DefinitionKey SHA256 =
      DefinitionKey.text(
              "sha256",
              ValueForm.Shape.of(
                  "[0-9a-f]{64}", "is not a SHA-256 digest", "write what sha256sum prints"))
          .doc("The expected SHA-256 digest of `file`.");

  private static final DefinitionKey UNIT =
      DefinitionKey.text("unit", OsServiceKeys.UNIT_NAME).doc("The systemd unit of the resolver.");

  private static final DefinitionKey RESOLVER =
      DefinitionKey.of("resolver", new ValueForm.Part(List.of(DOMAIN, FILE, SHA256, UNIT)))
          .doc(
              "Tests that the machine's resolver forwards the domain to the agent. All its keys are"
                  + " optional, so `{}` is enough.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("resolver", List.of(RESOLVER), List.of(), true, ResolverKeys::read);

  private ResolverKeys() {}

  private static CheckKind read(Fields check, DefinitionPermissions trust) {
    Fields fields = check.childOrEmpty(RESOLVER.name());
    if (!trust.paths() && FILE.given(fields)) {
      FILE.refuse(
          fields,
          "paths are not accepted over the API",
          "remove it, or declare the check in a file");
    }
    if (SHA256.given(fields) && !FILE.given(fields)) {
      SHA256.refuse(fields, "has no effect without \"file\"", "set \"file\", or remove this key");
    }
    return new CheckKind.Resolver(
        DOMAIN.text(fields), FILE.text(fields), SHA256.text(fields), UNIT.text(fields));
  }
}
