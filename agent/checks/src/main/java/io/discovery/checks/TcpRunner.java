package io.discovery.checks;

import io.discovery.catalog.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Opens and closes a connection, with TLS if configured; passes if the server accepts it. */
final class TcpRunner {
  private final Vertx vertx;
  private final Dialer dialer;
  private @Nullable NetClient client;

  TcpRunner(Vertx vertx, Dialer dialer) {
    this.vertx = vertx;
    this.dialer = dialer;
  }

  void run(CheckKind.Tcp tcp, NetworkProbe probe) {
    String what = tcp.useTls() ? "TCP+TLS" : "TCP";
    String success = what + " connect " + new HostPort(tcp.host(), tcp.port()) + ": Success";
    dialer
        .dial(
            probe,
            tcp.host(),
            tcp.port(),
            late -> CheckResult.critical(String.valueOf(late.getMessage())),
            (address, timeout) -> client().connect(options(tcp, address, timeout)))
        .onSuccess(
            socket -> {
              CheckResult passing = new CheckResult(CheckStatus.PASSING, success);
              CheckResult result =
                  Certificates.checkExpiry(tcp.tls(), socket.sslSession(), passing);
              close(socket);
              probe.end(result);
            })
        .onFailure(e -> probe.end(CheckResult.critical(String.valueOf(e.getMessage()))));
  }

  private static ConnectOptions options(CheckKind.Tcp tcp, SocketAddress address, int timeout) {
    ConnectOptions options = new ConnectOptions().setRemoteAddress(address).setTimeout(timeout);
    if (tcp.useTls()) {
      String name = Certificates.name(tcp.tls(), tcp.host());
      options
          .setSsl(true)
          .setSslOptions(Certificates.options(tcp.tls()))
          .setHost(name)
          .setPort(tcp.port())
          .setSniServerName(name);
    }
    return options;
  }

  private static void close(NetSocket socket) {
    // A connection that fails while it is being closed is closed as well.
    var _ = socket.close();
  }

  private synchronized NetClient client() {
    NetClient made = client;
    if (made == null) {
      made = vertx.createNetClient(new NetClientOptions().setSslEngineOptions(Certificates.ENGINE));
      client = made;
    }
    return made;
  }

  synchronized void close() {
    if (client != null) {
      var _ = client.close();
    }
  }
}
