package io.discovery.migration.verbs;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import io.discovery.command.Response;
import io.discovery.document.url.HttpUrl;
import io.discovery.migration.consul.ConsulClient;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the connection to Consul, for commands that use both Consul and discovery. */
final class ConsulAccess {
  /** One answer contains all keys. */
  private static final ConsulClient.Limits LIMITS =
      new ConsulClient.Limits(Duration.ofMinutes(2), 256 << 20);

  @Option(
      names = "-consul-token",
      paramLabel = "<token>",
      description = "Token for Consul. Environment: CONSUL_HTTP_TOKEN.")
  private @Nullable String token;

  @Option(
      names = "-consul-token-file",
      paramLabel = "<file>",
      description = "File with the token for Consul. Environment: CONSUL_HTTP_TOKEN_FILE.")
  private @Nullable String tokenFile;

  @Option(
      names = "-consul-ca-file",
      paramLabel = "<file>",
      description =
          "TLS: the CA certificate that signed Consul's certificate. Environment:"
              + " CONSUL_CACERT.")
  private @Nullable String caFile;

  @Option(
      names = "-consul-client-cert",
      paramLabel = "<file>",
      description = "TLS: client certificate for Consul. Environment: CONSUL_CLIENT_CERT.")
  private @Nullable String certificate;

  @Option(
      names = "-consul-client-key",
      paramLabel = "<file>",
      description = "TLS: key of the client certificate. Environment: CONSUL_CLIENT_KEY.")
  private @Nullable String key;

  @Option(
      names = "-consul-tls-server-name",
      paramLabel = "<name>",
      description = "TLS: host name in Consul's certificate. Environment: CONSUL_TLS_SERVER_NAME.")
  private @Nullable String serverName;

  static HttpUrl url(String address) {
    try {
      return ConsulClient.url(address);
    } catch (URISyntaxException e) {
      throw new ApiException("An address is invalid: " + e.getReason() + "; use http://host:port");
    }
  }

  /** Creates a client for Consul's agent at this address. */
  ConsulClient client(String address) {
    HttpUrl url = url(address);
    String file = value(tokenFile, "HTTP_TOKEN_FILE");
    return new ConsulClient(
        url,
        token == null && !file.isEmpty() ? HttpOptions.readToken(file) : value(token, "HTTP_TOKEN"),
        url.tls()
            ? HttpOptions.tls(
                value(caFile, "CACERT"),
                value(certificate, "CLIENT_CERT"),
                value(key, "CLIENT_KEY"),
                value(serverName, "TLS_SERVER_NAME"))
            : null,
        "",
        LIMITS);
  }

  /** Fails unless the agent is discovery's: by default the command reaches Consul's port. */
  static ApiClient requireDiscovery(ApiClient client) {
    Response answer = client.send("GET", ConsulClient.ONLY_DISCOVERY);
    if (answer.status() == 404) {
      throw new ApiException(
          ("The agent at %s is not a discovery agent; give the address of a discovery agent"
                  + " with -http-addr.")
              .formatted(client.address()));
    }
    answer.ok();
    return client;
  }

  private static String value(@Nullable String option, String variable) {
    return option != null
        ? option
        : Objects.requireNonNullElse(System.getenv("CONSUL_" + variable), "");
  }
}
