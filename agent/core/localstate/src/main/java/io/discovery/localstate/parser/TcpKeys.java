package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check that opens a TCP connection. */
final class TcpKeys {
  private static final DefinitionKey TCP =
      DefinitionKey.text("tcp", Target.SHAPE).doc("`host:port`; an IPv6 address needs brackets.");

  private static final DefinitionKey USE_TLS =
      DefinitionKey.bool("tcp_use_tls").doc("Whether the TLS handshake must succeed, too.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("tcp", List.of(TCP), TlsKeys.with(USE_TLS), true, TcpKeys::read);

  private TcpKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    Target target = Target.of(TCP.text(fields));
    return new CheckKind.Tcp(
        target.host(), target.port(), USE_TLS.bool(fields), TlsKeys.read(fields));
  }
}
