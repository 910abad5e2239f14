package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import io.vertx.core.net.ConnectOptions;

/** Opens and closes a connection, with TLS if configured; passes if the server accepts it. */
final class TcpRunner {
  private TcpRunner() {}

  static void run(Dialer dialer, CheckKind.Tcp tcp, NetworkProbe<CheckResult> probe) {
    HostPort to = new HostPort(tcp.host(), tcp.port());
    String success = (tcp.useTls() ? "TCP+TLS" : "TCP") + " connect " + to + ": Success";
    dialer.connect(
        probe,
        to,
        options(tcp),
        socket -> {
          CheckResult passing = new CheckResult(CheckStatus.PASSING, success);
          CheckResult result = Certificates.checkExpiry(tcp.tls(), socket.sslSession(), passing);
          var _ = socket.close();
          probe.end(result);
        });
  }

  private static ConnectOptions options(CheckKind.Tcp tcp) {
    if (!tcp.useTls()) {
      return new ConnectOptions();
    }
    String name = Certificates.name(tcp.tls(), tcp.host());
    return new ConnectOptions()
        .setSsl(true)
        .setSslOptions(Certificates.options(tcp.tls()))
        .setHost(name)
        .setPort(tcp.port())
        // The JDK refuses an IPv6 address as a server name; the certificate is checked for the
        // host.
        .setSniServerName(name.indexOf(':') < 0 ? name : null);
  }
}
