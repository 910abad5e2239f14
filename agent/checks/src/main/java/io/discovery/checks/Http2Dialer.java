package io.discovery.checks;

import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import org.jspecify.annotations.Nullable;

/** Opens an HTTP/2 connection for one run of a check. */
final class Http2Dialer {
  private final Vertx vertx;
  private final Dialer dialer;
  private @Nullable HttpClient client;

  Http2Dialer(Vertx vertx, Dialer dialer) {
    this.vertx = vertx;
    this.dialer = dialer;
  }

  /**
   * Returns an unsent request on a new connection, which is closed when the probe ends. A failure
   * ends the probe.
   */
  Future<HttpClientRequest> dial(
      NetworkProbe probe, String host, int port, boolean useTls, CheckKind.Tls tls) {
    RequestOptions options =
        new RequestOptions().setHost(Certificates.name(tls, host)).setPort(port).setSsl(useTls);
    if (useTls) {
      options.setSslOptions(Certificates.options(tls));
    }
    return dialer
        .dial(
            probe,
            host,
            port,
            late -> CheckResult.critical(String.valueOf(late.getMessage())),
            (address, timeout) ->
                client()
                    .request(
                        new RequestOptions(options).setServer(address).setConnectTimeout(timeout)))
        .onSuccess(
            request ->
                probe.releaseAtEnd(
                    () -> {
                      var _ = request.connection().close();
                    }))
        .onFailure(e -> probe.end(CheckResult.critical(String.valueOf(e.getMessage()))));
  }

  private synchronized HttpClient client() {
    HttpClient made = client;
    if (made == null) {
      // One call per connection: a check that closes its connection must not end another check.
      made =
          vertx.createHttpClient(
              new HttpClientOptions()
                  .setProtocolVersion(HttpVersion.HTTP_2)
                  .setUseAlpn(true)
                  .setSslEngineOptions(Certificates.ENGINE)
                  .setHttp2ClearTextUpgrade(false)
                  .setHttp2MultiplexingLimit(1));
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
