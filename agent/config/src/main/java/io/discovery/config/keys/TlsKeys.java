package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * TLS. Settings for all ports are at the top level, as up to Consul 1.11, or in {@code
 * tls.defaults}, as from Consul 1.12 on. Settings for one port are in {@code tls.internal_rpc} and
 * {@code tls.https}.
 */
public final class TlsKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe(
              "tls",
              "Settings such as ca_file and verify_incoming, for all ports or for one."
                  + " See docs/operate/tls.md.")
          .describe(
              "tls.defaults",
              "TLS settings for all ports; equivalent to the top-level keys of the same names.")
          .describe("tls.https", "TLS settings of HTTPS; they override tls.defaults.")
          .describe(
              "tls.internal_rpc", "TLS settings of the server port; they override tls.defaults.");

  private static final List<String> OLDEST_FIRST = List.of("TLSv1.2", "TLSv1.3");

  /** Each address that does not answer delays a poll by ten seconds. */
  private static final int MAX_CRL_URLS = 16;

  private enum Port {
    SERVER,
    HTTPS
  }

  /** A setting that each port may have a value of its own for. */
  private record ByPort<T>(
      ConfigKey<T> common, ConfigKey<Optional<T>> server, ConfigKey<Optional<T>> https) {
    static <T> ByPort<T> of(String name, T fallback, ConfigKey.Reader<T> reader, String doc) {
      BiFunction<Fields, String, T> own = (fields, key) -> reader.read(fields, key, fallback);
      return new ByPort<>(
          SECTION.key(name, fallback, reader).also("tls.defaults." + name).doc(doc),
          SECTION.optional("tls.internal_rpc." + name, own),
          SECTION.optional("tls.https." + name, own));
    }

    T get(ConfigValues config, Port port) {
      return config.get(port == Port.SERVER ? server : https).orElse(config.get(common));
    }
  }

  private static final ByPort<String> CA_FILE =
      path("ca_file", "Certificates of the trusted authorities, in PEM.");
  private static final ByPort<String> CA_PATH =
      path(
          "ca_path",
          "Directory with certificates of the trusted authorities; used if ca_file is not"
              + " set.");
  private static final ByPort<String> CERT_FILE =
      path("cert_file", "This agent's certificate, in PEM.");
  private static final ByPort<String> KEY_FILE =
      path("key_file", "The private key for cert_file, in PEM, without a passphrase.");
  private static final ByPort<String> CRL_FILE =
      path("crl_file", "Lists of revoked certificates, in PEM.");
  private static final ByPort<String> CIPHER_SUITES =
      ByPort.of(
          "tls_cipher_suites", "", Fields::text, "Cipher suites of TLS 1.2, separated by commas.");
  private static final ByPort<Boolean> INCOMING =
      ByPort.of(
          "verify_incoming",
          false,
          Fields::bool,
          "Whether clients of every TLS port must present a certificate. Default: false.");
  private static final ByPort<Boolean> OUTGOING =
      ByPort.of(
          "verify_outgoing",
          false,
          Fields::bool,
          "Whether this agent's connections to servers must use TLS. Default: false.");
  private static final ByPort<String> MIN_VERSION =
      ByPort.of(
          "tls_min_version",
          "",
          TlsKeys::minVersion,
          "Oldest version of TLS that is accepted: TLSv1_2 or TLSv1_3. Default: TLSv1_2.");

  static {
    // These keys can only add to verify_incoming; those in tls.* can disable it.
    ConfigKey.Reader<Optional<Boolean>> adds =
        (fields, name, before) ->
            fields.bool(name, false) ? Optional.of(true) : before.filter(on -> !on);
    INCOMING
        .https()
        .impliedBy(
            "verify_incoming_https", "Whether clients of HTTPS must present a certificate.", adds);
    INCOMING
        .server()
        .impliedBy(
            "verify_incoming_rpc",
            "Whether clients of the server port must present a certificate.",
            adds);
  }

  private static final ConfigKey<Boolean> VERIFY_SERVER_NAME =
      SECTION
          .bool("verify_server_hostname", false)
          .also("tls.defaults.verify_server_hostname")
          .also("tls.internal_rpc.verify_server_hostname")
          .doc(
              "Whether a server's certificate must contain the name server.DC.DOMAIN, or be one of"
                  + " server_certnames if that is set. It implies verify_outgoing. Default:"
                  + " false.");

  static final ConfigKey<List<String>> SERVER_CERTNAMES =
      SECTION
          .texts("server_certnames")
          .doc(
              "The certnames of all servers; an alternative name does not count. It needs"
                  + " verify_server_hostname or tls.internal_rpc.negotiate.");

  private static final ConfigKey<Boolean> NEGOTIATE =
      SECTION
          .bool("tls.internal_rpc.negotiate", false)
          .doc(
              "If true, certificates identify the machines: agents connect with mutual TLS, and a"
                  + " client agent may change only its own node. The class discovery sets it."
                  + " Default: false.");

  private static final ConfigKey<List<String>> CRL_URLS =
      SECTION
          .<List<String>>key("crl_url", List.of(), (fields, name, _) -> crlUrls(fields, name))
          .doc(
              "HTTPS URL of certificate revocation lists. Servers download the lists every 15"
                  + " seconds, and so do client agents that serve HTTPS. Several URLs are tried in"
                  + " order.");

  /** Settings of HTTPS; empty if it has no port or no certificate. */
  public static final ConfigKey<Optional<TlsSettings>> HTTPS = SECTION.derive(TlsKeys::https);

  /** Settings for connections between servers; empty: they use no TLS. */
  public static final ConfigKey<Optional<TlsSettings>> SERVERS = SECTION.derive(TlsKeys::servers);

  private TlsKeys() {}

  /** Whether a port has a certificate or an authority, or demands one. It may be incomplete. */
  public static boolean isConfigured(ConfigValues config) {
    return config.get(VERIFY_SERVER_NAME)
        || Stream.of(Port.values())
            .anyMatch(port ->
                Stream.of(CA_FILE, CA_PATH, CERT_FILE, KEY_FILE)
                        .anyMatch(path -> !path.get(config, port).isEmpty())
                    || INCOMING.get(config, port)
                    || OUTGOING.get(config, port));
  }

  /** Whether the certname of a machine decides what it may do. */
  static boolean identifiesMachines(ConfigValues config) {
    return config.get(NEGOTIATE) || !config.get(SERVER_CERTNAMES).isEmpty();
  }

  /** A key that is pasted in place of its path must not reach the log. */
  private static ByPort<String> path(String name, String doc) {
    ConfigKey.Reader<String> reader =
        (fields, key, _) -> {
          String path = SecretFields.text(fields, key).reveal();
          if (path.contains("BEGIN ") || path.chars().anyMatch(Character::isISOControl)) {
            fields.refuse(
                key,
                "is not a path",
                "put the PEM text into a file, and set this key to the file's path");
          }
          return path;
        };
    return ByPort.of(name, "", reader, doc);
  }

  private static String minVersion(Fields fields, String key, String before) {
    String name = fields.text(key, before);
    if (Set.of("tls10", "tls11", "tlsv1_0", "tlsv1_1").contains(name.toLowerCase(Locale.ROOT))) {
      fields.notice(
          key,
          "has no effect: the agent requires at least TLS 1.2, and refuses this older version",
          "write TLSv1_2");
    } else if (!name.isEmpty() && version(name) == null) {
      fields.refuse(key, "is not a supported TLS version", "write TLSv1_2 or TLSv1_3");
    }
    return name;
  }

  private static @Nullable String version(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "tlsv1_2", "tls12", "tls_auto" -> "TLSv1.2";
      case "tlsv1_3", "tls13" -> "TLSv1.3";
      default -> null;
    };
  }

  /** Reads one address or a list. An empty string turns the downloads off. */
  private static List<String> crlUrls(Fields fields, String key) {
    List<Secret> given =
        fields.raw(key) instanceof Value.Arr
            ? SecretFields.textList(fields, key)
            : List.of(SecretFields.text(fields, key));
    List<String> urls =
        given.stream().map(Secret::reveal).filter(each -> !each.isEmpty()).distinct().toList();
    if (urls.size() > MAX_CRL_URLS) {
      fields.refuse(key, "has " + urls.size() + " URLs", "write at most " + MAX_CRL_URLS);
    } else if (!urls.stream().allMatch(TlsKeys::isHttpsUrl)) {
      fields.refuse(
          key,
          "is not a valid HTTPS URL",
          "write a URL such as"
              + " https://puppet:8140/puppet-ca/v1/certificate_revocation_list/ca, or a list of"
              + " them; a URL must not contain a user name or password");
    }
    return urls;
  }

  private static boolean isHttpsUrl(String text) {
    try {
      URI url = new URI(text);
      return "https".equals(url.getScheme()) && url.getHost() != null && url.getUserInfo() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static Optional<TlsSettings> servers(ConfigValues config) throws ConfigException {
    TlsFiles files = files(config, Port.SERVER);
    boolean verifyName = config.get(VERIFY_SERVER_NAME);
    boolean incoming = INCOMING.get(config, Port.SERVER);
    // As in Consul: the name in a certificate can only be verified if a certificate is required.
    boolean outgoing = verifyName || OUTGOING.get(config, Port.SERVER);
    if (incoming) {
      check("verify_incoming", files);
    }
    if (outgoing) {
      check(verifyName ? "verify_server_hostname" : "verify_outgoing", files);
    }
    if (config.get(NEGOTIATE)) {
      check("tls.internal_rpc.negotiate", files);
    }
    if (!config.get(CRL_URLS).isEmpty()
        && files.authorities().isEmpty()
        && files(config, Port.HTTPS).authorities().isEmpty()) {
      throw incomplete(
          "crl_url is set, but ca_file is not set",
          "set ca_file to the certificate file of the"
              + " authority that issues the revocation list");
    }
    boolean alone =
        config.get(ServerKeys.BOOTSTRAP_EXPECT) <= 1
            && !ServerKeys.onlyJoins(config)
            && MemberKeys.joinAddresses(config).isEmpty();
    if (incoming && !outgoing && !alone) {
      throw incomplete(
          "verify_incoming is true and verify_outgoing is not, so servers would refuse each other",
          "write \"verify_outgoing\": true");
    }
    return files.certificate().isEmpty()
        ? Optional.empty()
        : Optional.of(settings(config, Port.SERVER, outgoing, serverNames(config)));
  }

  /** The names of which a server's certificate needs one; empty if names are not verified. */
  private static Set<String> serverNames(ConfigValues config) throws ConfigException {
    List<String> names = new ArrayList<>(config.get(SERVER_CERTNAMES));
    if (names.isEmpty() && config.get(VERIFY_SERVER_NAME)) {
      // The names that the certificates of servers have in Consul's clusters.
      for (String domain : config.get(DnsKeys.DOMAINS)) {
        names.add("server." + config.get(NodeKeys.DATACENTER) + "." + domain);
      }
    } else if (!names.isEmpty() && !config.get(VERIFY_SERVER_NAME) && !config.get(NEGOTIATE)) {
      throw incomplete(
          "server_certnames has no effect without verify_server_hostname",
          "write" + " \"verify_server_hostname\": true");
    }
    names.replaceAll(name -> name.toLowerCase(Locale.ROOT));
    return new TreeSet<>(names);
  }

  private static Optional<TlsSettings> https(ConfigValues config) throws ConfigException {
    if (config.get(ListenerKeys.GIVEN_HTTPS_PORT) < 0) {
      return Optional.empty();
    }
    TlsFiles files = files(config, Port.HTTPS);
    if (INCOMING.get(config, Port.HTTPS)) {
      check("verify_incoming", files);
    }
    return files.certificate().isEmpty()
        ? Optional.empty()
        : Optional.of(settings(config, Port.HTTPS, /* outgoing= */ false, Set.of()));
  }

  private static TlsFiles files(ConfigValues config, Port port) throws ConfigException {
    String file = CA_FILE.get(config, port);
    TlsFiles files =
        new TlsFiles(
            file.isEmpty() ? CA_PATH.get(config, port) : file,
            CERT_FILE.get(config, port),
            KEY_FILE.get(config, port),
            CRL_FILE.get(config, port));
    if (files.certificate().isEmpty() != files.key().isEmpty()) {
      throw incomplete(
          files.key().isEmpty()
              ? "cert_file is set, but key_file is not set"
              : "key_file is set, but cert_file is not set",
          "set both");
    }
    if (files.authorities().isEmpty() && !files.revocations().isEmpty()) {
      throw incomplete(
          "crl_file is set, but ca_file is not set",
          "set ca_file to the certificate file of"
              + " the authority that issued the revocation list");
    }
    return files;
  }

  private static ConfigException incomplete(String cause, String remedy) {
    return new ConfigException(Kind.INCOMPLETE, cause, remedy);
  }

  private static void check(String key, TlsFiles files) throws ConfigException {
    if (files.authorities().isEmpty()) {
      throw incomplete(
          key + " is true, but no certificate authority is configured",
          "set ca_file to the path of" + " the CA certificate");
    }
    if (files.certificate().isEmpty()) {
      throw incomplete(
          key + " is true, but this agent has no certificate", "set cert_file and key_file");
    }
  }

  private static TlsSettings settings(
      ConfigValues config, Port port, boolean outgoing, Set<String> names) throws ConfigException {
    TlsFiles files = files(config, port);
    boolean incoming = INCOMING.get(config, port);
    boolean required = incoming || port == Port.HTTPS;
    String oldest = version(MIN_VERSION.get(config, port));
    return new TlsSettings(
        files,
        required,
        incoming,
        outgoing,
        names,
        config.get(SERVER_CERTNAMES).isEmpty() && !(config.get(NEGOTIATE) && names.isEmpty()),
        OLDEST_FIRST.subList(
            oldest == null ? 0 : OLDEST_FIRST.indexOf(oldest), OLDEST_FIRST.size()),
        Stream.of(CIPHER_SUITES.get(config, port).split(",", -1))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .toList(),
        config.get(NEGOTIATE) && !required,
        files.authorities().isEmpty() ? List.of() : config.get(CRL_URLS));
  }
}
