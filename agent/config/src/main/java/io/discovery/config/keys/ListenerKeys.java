package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import java.time.Duration;
import java.util.List;

/** The ports of the HTTP API and of the web page, and the limits of one client. */
public final class ListenerKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe("limits", "Limits for the connections of one client.")
          .describe("ui_config", "Settings of the web page. See docs/operate/web.md.")
          .describe("ui_config.enabled", "Alias of the key `ui`. Default: true.")
          .describe(
              "unix_sockets.user",
              "Owner of the sockets, by name or number. Default: the agent's user.")
          .describe(
              "unix_sockets.group",
              "Group of the sockets, by name or number. Default: that of the agent.")
          .describe(
              "unix_sockets.mode",
              "Permissions of the sockets as an octal string; a client needs write permission to"
                  + " connect. Default: \"0660\".");

  public static final ConfigKey<Integer> PORT =
      SECTION.port("ports.http", 8500).doc("Port of the HTTP API and the web page. Default: 8500.");
  public static final ConfigKey<Integer> GIVEN_HTTPS_PORT =
      SECTION
          .port("ports.https", -1)
          .doc("Port of the HTTP API over TLS; it needs a certificate. Default: -1, off.");

  /** The read-only port. */
  public static final ConfigKey<Integer> UI_PORT =
      SECTION
          .port("ports.ui", -1)
          .doc("Port of the read-only web page, for browsers on other machines. Default: -1, off.");

  private static final ConfigKey<String> GIVEN_HTTP =
      SECTION
          .text("addresses.http", "")
          .check(AddressTemplate::expand)
          .doc(
              "IP addresses or unix:///PATH on which HTTP listens, separated by spaces. Default:"
                  + " client_addr.");
  private static final ConfigKey<String> GIVEN_HTTPS =
      SECTION
          .text("addresses.https", "")
          .check(AddressTemplate::expand)
          .doc("Addresses on which HTTPS listens, separated by spaces. Default: client_addr.");
  private static final ConfigKey<String> GIVEN_UI =
      SECTION
          .text("addresses.ui", "")
          .doc(
              "Addresses on which the read-only web page of ports.ui listens. Default: bind_addr.");

  /** -1 also if there is no certificate; Consul starts then, too. */
  public static final ConfigKey<Integer> HTTPS_PORT =
      SECTION.derive(
          config -> config.get(TlsKeys.HTTPS).isEmpty() ? -1 : config.get(GIVEN_HTTPS_PORT));

  /** On which HTTP listens: {@code ip:port} or {@code unix:///path}. */
  public static final ConfigKey<List<String>> ADDRESSES =
      SECTION.derive(config -> listeners(config, GIVEN_HTTP, PORT));

  /** The same for HTTPS; empty: it is off. */
  public static final ConfigKey<List<String>> HTTPS_ADDRESSES =
      SECTION.derive(config -> {
        List<String> given = listeners(config, GIVEN_HTTPS, GIVEN_HTTPS_PORT);
        return lacksCertificate(config) ? List.of() : given;
      });

  /** The same for the read-only port. */
  public static final ConfigKey<List<String>> UI_ADDRESSES =
      SECTION.derive(ListenerKeys::uiListeners);

  private static final ConfigKey<Boolean> GIVEN_UI_ENABLED =
      SECTION
          .bool("ui", true)
          .also("ui_config.enabled")
          .doc("Whether the HTTP API serves the web page at /ui/. Default: true.");

  private static final ConfigKey<String> UI_DIR =
      SECTION
          .text("ui_dir", "")
          .also("ui_config.dir")
          .doc(
              "Accepted for compatibility with Consul. Setting it turns the built-in web page on;"
                  + " the directory is not read.");

  /** Whether HTTP and HTTPS serve the web page. As in Consul, a directory turns it on. */
  public static final ConfigKey<Boolean> UI =
      SECTION.derive(config -> config.get(GIVEN_UI_ENABLED) || !config.get(UI_DIR).isEmpty());

  public static final ConfigKey<Boolean> UI_SHOWS_VALUES =
      SECTION
          .bool("ui_config.show_values", false)
          .doc(
              "Whether the read-only page of ports.ui shows the values in the KV"
                  + " store. Default: false.");

  /**
   * Connections of one address to HTTP and HTTPS together. A forwarder or a template renderer on
   * the same machine keeps one blocking query for each thing that it watches.
   */
  public static final ConfigKey<Integer> MAX_CONNECTIONS =
      limit("limits.http_max_conns_per_client", 4096)
          .doc(
              "Maximum number of HTTP and HTTPS connections, combined, from one address; 0 or -1"
                  + " means no limit per address. Default: 4096.");

  /**
   * Connections of one address to the server port, as in Consul. An agent has one connection to a
   * server, a server has three. Many agents may share one address.
   */
  public static final ConfigKey<Integer> MAX_RPC_CONNECTIONS =
      limit("limits.rpc_max_conns_per_client", 100)
          .doc(
              "Maximum number of connections from one address to the server port; 0 or -1 means no"
                  + " limit per address. Default: 100.");

  /** A client of the server port that has not identified itself by then is disconnected. */
  public static final ConfigKey<Duration> RPC_HANDSHAKE =
      SECTION
          .positive("limits.rpc_handshake_timeout", Duration.ofSeconds(10))
          .doc(
              "Time in which a new connection to the server port must identify itself. Default:"
                  + " 10s.");

  public static final ConfigKey<HttpConfig> HTTP_CONFIG =
      SECTION
          .key(
              "http_config",
              HttpConfig.NONE,
              (fields, name, before) ->
                  LenientFields.object(fields, name, before, HttpConfig::read))
          .doc(
              "Settings of the HTTP API: which endpoints are blocked, which networks may write, and"
                  + " which response headers are added.");

  public static final ConfigKey<SocketPermissions> UNIX_SOCKETS =
      SECTION
          .key(
              "unix_sockets",
              SocketPermissions.DEFAULT,
              (fields, name, before) ->
                  LenientFields.object(fields, name, before, SocketPermissions::read))
          .doc("Owner and mode of the Unix sockets on which HTTP listens.");

  private ListenerKeys() {}

  /** As in Consul, 0 and -1 mean no limit; only the total is bounded then. */
  private static ConfigKey<Integer> limit(String path, int fallback) {
    return SECTION
        .integer(path, fallback, -1, Integer.MAX_VALUE)
        .check((_, most) -> most > 0 ? most : Integer.MAX_VALUE);
  }

  /** Whether HTTPS has a port that stays closed. */
  public static boolean lacksCertificate(ConfigValues config) {
    return config.get(GIVEN_HTTPS_PORT) >= 0 && config.get(HTTPS_PORT) < 0;
  }

  private static List<String> listeners(
      ConfigValues config, ConfigKey<String> addresses, ConfigKey<Integer> port)
      throws ConfigException {
    return Addresses.http(
        addresses.toString(), NetworkKeys.orClient(config, addresses), config.get(port));
  }

  private static List<String> uiListeners(ConfigValues config) throws ConfigException {
    String on = config.get(config.get(GIVEN_UI).isBlank() ? NetworkKeys.BIND : GIVEN_UI);
    int port = config.get(UI_PORT);
    return port < 0 ? List.of() : Addresses.http("addresses.ui", Addresses.words(on), port);
  }
}
