package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import java.util.List;
import java.util.stream.Stream;

/** The keys of all checks that use TLS. */
final class TlsKeys {
  private static final DefinitionKey SKIP_VERIFY =
      DefinitionKey.bool("tls_skip_verify")
          .doc("Whether to accept the server's certificate" + " without verifying it.");

  private static final DefinitionKey SERVER_NAME =
      DefinitionKey.text(
              "tls_server_name",
              253,
              ValueForm.Shape.of(
                  "[^\\s/:]+",
                  "is not the name of a server",
                  "write a host name such as www.example.com"))
          .byDefault("the host that the check connects to")
          .doc("The name that is sent to the server (SNI) and that the certificate must contain.");

  private static final DefinitionKey EXPIRY_WARNING =
      DefinitionKey.time("tls_expiry_warning")
          .byDefault("never")
          .doc("The check warns if the certificate expires within this time; `336h` is two weeks.");

  static final List<DefinitionKey> ALL = List.of(SERVER_NAME, SKIP_VERIFY, EXPIRY_WARNING);

  private TlsKeys() {}

  static CheckKind.Tls read(Fields fields) {
    return new CheckKind.Tls(
        SKIP_VERIFY.bool(fields), SERVER_NAME.text(fields), EXPIRY_WARNING.time(fields));
  }

  /** The keys of a kind and those of TLS. */
  static List<DefinitionKey> with(DefinitionKey... own) {
    return Stream.concat(Stream.of(own), ALL.stream()).toList();
  }
}
