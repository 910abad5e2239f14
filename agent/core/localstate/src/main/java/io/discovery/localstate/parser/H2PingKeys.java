package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check that sends an HTTP/2 ping. */
final class H2PingKeys {
  private static final DefinitionKey H2PING =
      DefinitionKey.text("h2ping", Target.SHAPE)
          .doc("`host:port`; an IPv6 address needs brackets.");

  private static final DefinitionKey USE_TLS =
      DefinitionKey.bool("h2ping_use_tls")
          .byDefault("true")
          .doc(
              "Whether the connection uses TLS; without TLS, the server must accept HTTP/2 without"
                  + " an upgrade (h2c).");

  static final CheckKindSchema KIND =
      new CheckKindSchema("h2ping", List.of(H2PING), TlsKeys.with(USE_TLS), true, H2PingKeys::read);

  private H2PingKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    Target target = Target.of(H2PING.text(fields));
    return new CheckKind.H2Ping(
        target.host(), target.port(), fields.bool(USE_TLS.name(), true), TlsKeys.read(fields));
  }
}
