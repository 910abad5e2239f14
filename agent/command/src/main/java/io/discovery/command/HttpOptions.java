package io.discovery.command;

import io.discovery.os.FileFailure;
import io.discovery.tls.HttpsConnections;
import io.discovery.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the connection to the agent, which every command that sends requests has. */
public final class HttpOptions {
  private static final String DEFAULT_ADDRESS = "127.0.0.1:8500";

  /** Largest token file, bytes: a hundred times the length of a UUID. */
  private static final int MAX_TOKEN_FILE_BYTES = 4096;

  @Option(
      names = "-http-addr",
      paramLabel = "<address>",
      description = {
        "Address of the agent, default "
            + DEFAULT_ADDRESS
            + ". Environment: DISCOVERY_HTTP_ADDR or CONSUL_HTTP_ADDR.",
        "For a Unix domain socket, write unix:///path. For TLS, write https://host:port, or set"
            + " DISCOVERY_HTTP_SSL=true or CONSUL_HTTP_SSL=true in the environment."
      })
  private @Nullable String address;

  @Option(
      names = "-token",
      paramLabel = "<token>",
      description = "Token to send. Environment: DISCOVERY_HTTP_TOKEN or CONSUL_HTTP_TOKEN.")
  private @Nullable String token;

  @Option(
      names = "-token-file",
      paramLabel = "<file>",
      description =
          "File with the token. Unlike -token, this keeps the token out of the process list."
              + " Environment: DISCOVERY_HTTP_TOKEN_FILE or CONSUL_HTTP_TOKEN_FILE.")
  private @Nullable String tokenFile;

  @Option(
      names = "-datacenter",
      paramLabel = "<name>",
      description = "Datacenter to send the request to. Default: the agent's datacenter.")
  private @Nullable String datacenter;

  @Option(
      names = "-stale",
      description = "Lets any server answer without asking the leader; the data may be outdated.")
  private boolean stale;

  @Option(
      names = "-ca-file",
      paramLabel = "<file>",
      description =
          "TLS: file with the CA certificate that signed the agent's certificate. Environment:"
              + " DISCOVERY_CACERT or CONSUL_CACERT.")
  private @Nullable String caFile;

  @Option(
      names = "-ca-path",
      paramLabel = "<directory>",
      description =
          "TLS: directory with CA certificates. Environment: DISCOVERY_CAPATH or CONSUL_CAPATH.")
  private @Nullable String caPath;

  @Option(
      names = "-client-cert",
      paramLabel = "<file>",
      description =
          "TLS: client certificate. Environment: DISCOVERY_CLIENT_CERT or CONSUL_CLIENT_CERT.")
  private @Nullable String clientCertificate;

  @Option(
      names = "-client-key",
      paramLabel = "<file>",
      description =
          "TLS: private key of the client certificate. Environment: DISCOVERY_CLIENT_KEY or"
              + " CONSUL_CLIENT_KEY.")
  private @Nullable String clientKey;

  @Option(
      names = "-tls-server-name",
      paramLabel = "<name>",
      description = {
        "TLS: host name in the agent's certificate. Default: the host in -http-addr.",
        "Environment: DISCOVERY_TLS_SERVER_NAME or CONSUL_TLS_SERVER_NAME."
      })
  private @Nullable String serverName;

  boolean namesAddress() {
    return !value(address, "HTTP_ADDR").isEmpty() || Arguments.meansTrue(value(null, "HTTP_SSL"));
  }

  /** Creates a client for the agent that these options name; the default token may be empty. */
  ApiClient client(String defaultToken) {
    String target = first(value(address, "HTTP_ADDR"), DEFAULT_ADDRESS);
    // As in Consul, either setting turns on TLS.
    boolean secure = AgentUrl.isSecure(target) || Arguments.meansTrue(value(null, "HTTP_SSL"));
    return new ApiClient(
        target,
        first(token(System.getenv()), defaultToken),
        first(datacenter, ""),
        stale,
        secure ? tls() : null);
  }

  /**
   * Options come before the environment. During a move, the CONSUL_ variables hold Consul's token,
   * so they count only if no DISCOVERY_ variable names one.
   */
  String token(Map<String, String> environment) {
    String secret = first(token, "").isEmpty() ? token(tokenFile, "") : first(token, "");
    for (String name : List.of("DISCOVERY_HTTP_TOKEN", "CONSUL_HTTP_TOKEN")) {
      if (secret.isEmpty()) {
        secret = token(environment.get(name + "_FILE"), environment.getOrDefault(name, ""));
      }
    }
    for (int i = 0; i < secret.length(); i++) {
      // The JDK would refuse the header with a message that contains the secret.
      if (Character.isISOControl(secret.charAt(i))) {
        throw new ApiException(
            "The token contains a line break or control character; give only the SecretID.");
      }
    }
    return secret;
  }

  private static String token(@Nullable String file, String otherwise) {
    return file == null || file.isEmpty() ? otherwise : readToken(file);
  }

  public static String readToken(String file) {
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      byte[] content = in.readNBytes(MAX_TOKEN_FILE_BYTES + 1);
      String secret = new String(content, StandardCharsets.UTF_8).strip();
      if (secret.isEmpty() || content.length > MAX_TOKEN_FILE_BYTES) {
        throw new ApiException(
            "The token file "
                + file
                + " is empty or too large; it must contain the token's SecretID and nothing else.");
      }
      return secret;
    } catch (IOException e) {
      throw new ApiException(
          "Cannot read the token file: "
              + FileFailure.why(e)
              + ". Check the file's path and permissions.");
    }
  }

  private HttpsConnections tls() {
    return tls(
        first(value(caFile, "CACERT"), value(caPath, "CAPATH")),
        value(clientCertificate, "CLIENT_CERT"),
        value(clientKey, "CLIENT_KEY"),
        value(serverName, "TLS_SERVER_NAME"));
  }

  public static HttpsConnections tls(
      String authorities, String certificate, String key, String name) {
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new ApiException("-client-cert and -client-key must be given together.");
    }
    try {
      return HttpsConnections.open(new TlsFiles(authorities, certificate, key, ""), name);
    } catch (IOException e) {
      throw new ApiException(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the option if it is given, else the DISCOVERY_ variable, else the CONSUL_ variable. */
  private static String value(@Nullable String option, String variable) {
    Map<String, String> environment = System.getenv();
    String ours = first(option, environment.get("DISCOVERY_" + variable));
    return first(ours, environment.get("CONSUL_" + variable));
  }

  private static String first(@Nullable String a, @Nullable String b) {
    if (a != null && !a.isEmpty()) {
      return a;
    }
    return b == null ? "" : b;
  }
}
