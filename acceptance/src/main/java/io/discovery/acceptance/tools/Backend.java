package io.discovery.acceptance.tools;

import com.sun.net.httpserver.HttpServer;
import io.discovery.acceptance.Http;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;

/** An instance of a service that answers every request with its id. */
public final class Backend implements AutoCloseable {
  private final String id;
  private final HttpServer server;

  public Backend(String id) throws IOException {
    this.id = id;
    server = Exchanges.serve("/", exchange -> Exchanges.respond(exchange, 200, id));
  }

  /** Returns the port on 127.0.0.1. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Registers the instance with a passing check, which {@link #fail} changes. */
  public void register(Http agent, String service, String tag) throws IOException {
    agent
        .put(
            "/v1/agent/service/register",
            """
            {"ID": "%s", "Name": "%s", "Tags": ["%s"], "Address": "127.0.0.1", "Port": %d,
             "Check": {"TTL": "1h", "Status": "passing"}}\
            """
                .formatted(id, service, tag, port()))
        .requireSuccess();
  }

  /** Makes the check critical. The instance still answers, so only the catalog can remove it. */
  public void fail(Http agent) throws IOException {
    agent.put("/v1/agent/check/fail/service:" + id, "").requireSuccess();
  }

  /** Closes the port. */
  public void stop() {
    server.stop(0);
  }

  @Override
  public void close() {
    stop();
  }

  /** Returns the configuration of an HAProxy that finds the instances of "shop" in DNS. */
  public static String haproxy(String nameserver, int payloadSize, String hold, int port) {
    return """
    resolvers discovery
      nameserver agent %s
      accepted_payload_size %d
      %s
    defaults
      mode http
      timeout connect 10s
      timeout client 30s
      timeout server 30s
    listen shop
      bind 127.0.0.1:%d
      balance roundrobin
      server-template shop 4 _shop._tcp.service.consul resolvers discovery resolve-opts allow-dup-ip init-addr none
    """
        .formatted(nameserver, payloadSize, hold, port);
  }
}
