package io.discovery.acceptance.hosts;

import java.net.InetAddress;
import java.util.List;

/** The ways in which a configuration names a host. All their addresses are on the loopback. */
enum HostForm {
  IPV4("127.0.0.2", "127.0.0.2"),
  IPV6("[::1]", "::1"),
  IPV4_WILDCARD("0.0.0.0", "127.0.0.1"),
  IPV6_WILDCARD("[::]", "::1"),
  FIRST_REFUSES("refuses.test", "127.0.0.2"),
  FIRST_FAMILY_REFUSES("families.test", "::1"),
  FIRST_IS_SILENT("silent.test", "127.0.0.2"),
  MOVES("moves.test", "127.0.0.5");

  static final List<HostForm> ALL = List.of(values());
  static final String SILENT = "127.0.0.4";
  static final String MOVED = "127.0.0.6";

  /** As in a URL. */
  final String host;

  private final String listener;

  HostForm(String host, String listener) {
    this.host = host;
    this.listener = listener;
  }

  InetAddress listener() {
    return InetAddress.ofLiteral(listener);
  }

  String withoutBrackets() {
    return host.replace("[", "").replace("]", "");
  }

  static String hostsFile(boolean moved) {
    return """
    127.0.0.3 refuses.test families.test
    %s silent.test
    127.0.0.2 refuses.test silent.test
    ::1 families.test
    %s moves.test
    """
        .formatted(SILENT, moved ? MOVED : MOVES.listener);
  }
}
