package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;

/** Sends a PING frame (RFC 9113, section 6.7) on a new connection, and no request. */
final class H2PingRunner {
  private H2PingRunner() {}

  static void run(Dialer dialer, CheckKind.H2Ping ping, NetworkProbe<CheckResult> probe) {
    HostPort to = new HostPort(ping.host(), ping.port());
    dialer.requestHttp2(
        probe, to, ping.useTls(), ping.tls(), request -> send(ping, request, probe));
  }

  private static void send(
      CheckKind.H2Ping ping, HttpClientRequest request, NetworkProbe<CheckResult> probe) {
    String what = "HTTP2 ping " + new HostPort(ping.host(), ping.port()) + ": ";
    if (request.version() != HttpVersion.HTTP_2) {
      probe.end(CheckResult.critical(what + "the server does not offer HTTP/2"));
      return;
    }
    HttpConnection connection = request.connection();
    CheckResult passing = new CheckResult(CheckStatus.PASSING, what + "success");
    probe.onTimeout(() -> CheckResult.critical(what + "no answer in time"));
    connection.closeHandler(
        _ -> probe.end(CheckResult.critical(what + "the server closed the connection")));
    connection
        .ping(Buffer.buffer().appendLong(0))
        .onSuccess(
            _ -> probe.end(Certificates.checkExpiry(ping.tls(), connection.sslSession(), passing)))
        .onFailure(e -> probe.end(CheckResult.critical(what + e.getMessage())));
  }
}
