package io.discovery.config;

import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings while they are read. Settings for all ports are at the top level, as up to Consul
 * 1.11, or in {@code tls.defaults}, as from Consul 1.12 on. Settings for one port are in {@code
 * tls.internal_rpc} and {@code tls.https}.
 */
final class TlsDraft {
  private static final List<String> OLDEST_FIRST = List.of("TLSv1.2", "TLSv1.3");

  /** Each address that does not answer delays a poll by ten seconds. */
  private static final int MAX_CRL_URLS = 16;

  /** The settings of one section; null: not set. */
  private static final class Section {
    @Nullable String caFile;
    @Nullable String caPath;
    @Nullable String certFile;
    @Nullable String keyFile;
    @Nullable String crlFile;
    @Nullable String minVersion;
    @Nullable String cipherSuites;
    @Nullable Boolean verifyIncoming;
    @Nullable Boolean verifyOutgoing;

    void read(Fields fields) {
      caFile = path(fields, "ca_file", caFile);
      caPath = path(fields, "ca_path", caPath);
      certFile = path(fields, "cert_file", certFile);
      keyFile = path(fields, "key_file", keyFile);
      crlFile = path(fields, "crl_file", crlFile);
      cipherSuites = text(fields, "tls_cipher_suites", cipherSuites);
      verifyIncoming = bool(fields, "verify_incoming", verifyIncoming);
      verifyOutgoing = bool(fields, "verify_outgoing", verifyOutgoing);
      minVersion = text(fields, "tls_min_version", minVersion);
      if (minVersion != null && !minVersion.isEmpty() && version(minVersion) == null) {
        fields.refuse("tls_min_version", "is not a supported version", "write TLSv1_2 or TLSv1_3");
      }
    }

    private static @Nullable String text(Fields fields, String key, @Nullable String before) {
      return fields.has(key) ? fields.text(key, "") : before;
    }

    /** A key that is pasted in place of its path must not reach the log. */
    private static @Nullable String path(Fields fields, String key, @Nullable String before) {
      if (!fields.has(key)) {
        return before;
      }
      String path = SecretFields.text(fields, key).reveal();
      if (path.contains("BEGIN ") || path.chars().anyMatch(Character::isISOControl)) {
        fields.refuse(key, "is not a path", "put the text into a file, and write its path");
      }
      return path;
    }

    private static @Nullable Boolean bool(Fields fields, String key, @Nullable Boolean before) {
      return fields.has(key) ? Boolean.valueOf(fields.bool(key, false)) : before;
    }
  }

  private final Section defaults = new Section();
  private final Section servers = new Section();
  private final Section https = new Section();
  private final Set<String> serverNames = new LinkedHashSet<>();
  private boolean verifyServerName;
  private boolean negotiate;
  private List<String> crlUrls = List.of();

  void read(Fields fields) {
    defaults.read(fields);
    // At the top level these keys can only add to verify_incoming; those in tls.* can disable it.
    if (fields.bool("verify_incoming_rpc", false)) {
      servers.verifyIncoming = true;
    }
    if (fields.bool("verify_incoming_https", false)) {
      https.verifyIncoming = true;
    }
    verifyServerName = fields.bool("verify_server_hostname", verifyServerName);
    fields.textList("server_certnames").forEach(n -> serverNames.add(n.toLowerCase(Locale.ROOT)));
    if (fields.has("crl_url")) {
      crlUrls = crlUrls(fields);
    }
    Fields tls = fields.child("tls");
    if (tls == null) {
      return;
    }
    Fields common = tls.child("defaults");
    read(common, defaults);
    if (common != null) {
      verifyServerName = common.bool("verify_server_hostname", verifyServerName);
    }
    read(tls.child("https"), https);
    Fields rpc = tls.child("internal_rpc");
    read(rpc, servers);
    if (rpc != null) {
      negotiate = rpc.bool("negotiate", negotiate);
      verifyServerName = rpc.bool("verify_server_hostname", verifyServerName);
    }
    IgnoredKeys.accept(tls);
  }

  /** Reads one address or a list. An empty string turns the downloads off. */
  private static List<String> crlUrls(Fields fields) {
    List<Secret> given =
        fields.raw("crl_url") instanceof Value.Arr
            ? SecretFields.textList(fields, "crl_url")
            : List.of(SecretFields.text(fields, "crl_url"));
    List<String> urls =
        given.stream().map(Secret::reveal).filter(each -> !each.isEmpty()).distinct().toList();
    if (urls.size() > MAX_CRL_URLS) {
      fields.refuse(
          "crl_url", "has " + urls.size() + " addresses", "write at most " + MAX_CRL_URLS);
    } else if (!urls.stream().allMatch(TlsDraft::isHttpsUrl)) {
      fields.refuse(
          "crl_url",
          "is not an HTTPS address",
          "write one such as https://puppet:8140/puppet-ca/v1/certificate_revocation_list/ca, or a"
              + " list of them");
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

  private static void read(@Nullable Fields from, Section to) {
    if (from != null) {
      to.read(from);
    }
  }

  private static @Nullable String version(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "tlsv1_2", "tls12" -> "TLSv1.2";
      case "tlsv1_3", "tls13" -> "TLSv1.3";
      default -> null;
    };
  }

  private static <T> T first(@Nullable T own, @Nullable T common, T otherwise) {
    return own != null ? own : common != null ? common : otherwise;
  }

  /**
   * Settings for connections between servers, or null: without TLS.
   *
   * @param known names that the certificates of servers have in Consul's clusters
   * @param alone whether there is no other server
   */
  @Nullable TlsSettings servers(Set<String> known, boolean alone) throws ConfigException {
    TlsFiles files = files(servers);
    boolean incoming = first(servers.verifyIncoming, defaults.verifyIncoming, false);
    // As in Consul: the name in a certificate can only be verified if a certificate is required.
    boolean outgoing =
        verifyServerName || first(servers.verifyOutgoing, defaults.verifyOutgoing, false);
    if (incoming) {
      check("verify_incoming", files);
    }
    if (outgoing) {
      check(verifyServerName ? "verify_server_hostname" : "verify_outgoing", files);
    }
    if (negotiate) {
      check("tls.internal_rpc.negotiate", files);
    }
    if (!crlUrls.isEmpty()
        && files.authorities().isEmpty()
        && files(https).authorities().isEmpty()) {
      throw new ConfigException(
          "crl_url is set, but ca_file is not set; write the file of the authority that issues the"
              + " list");
    }
    if (incoming && !outgoing && !alone) {
      throw new ConfigException(
          "verify_incoming is true and verify_outgoing is not, so servers would refuse each other;"
              + " write \"verify_outgoing\": true");
    }
    if (files.certificate().isEmpty()) {
      return null;
    }
    Set<String> names = new TreeSet<>();
    if (verifyServerName) {
      known.forEach(each -> names.add(each.toLowerCase(Locale.ROOT)));
      names.addAll(serverNames);
    } else if (!serverNames.isEmpty()) {
      throw new ConfigException(
          "server_certnames has no effect without verify_server_hostname; write"
              + " \"verify_server_hostname\": true");
    }
    return settings(servers, files, incoming, incoming, outgoing, names);
  }

  /** Settings of HTTPS, or null if there is no certificate; called only if HTTPS has a port. */
  @Nullable TlsSettings https() throws ConfigException {
    TlsFiles files = files(https);
    boolean incoming = first(https.verifyIncoming, defaults.verifyIncoming, false);
    if (incoming) {
      check("verify_incoming", files);
    }
    return files.certificate().isEmpty()
        ? null
        : settings(https, files, true, incoming, false, Set.of());
  }

  private TlsFiles files(Section place) throws ConfigException {
    String file = first(place.caFile, defaults.caFile, "");
    TlsFiles files =
        new TlsFiles(
            file.isEmpty() ? first(place.caPath, defaults.caPath, "") : file,
            first(place.certFile, defaults.certFile, ""),
            first(place.keyFile, defaults.keyFile, ""),
            first(place.crlFile, defaults.crlFile, ""));
    if (files.certificate().isEmpty() != files.key().isEmpty()) {
      throw new ConfigException(
          files.key().isEmpty()
              ? "cert_file is set, but key_file is not set; write both"
              : "key_file is set, but cert_file is not set; write both");
    }
    if (files.authorities().isEmpty() && !files.revocations().isEmpty()) {
      throw new ConfigException(
          "crl_file is set, but ca_file is not set; write the file of the authority that issued the"
              + " list");
    }
    return files;
  }

  private static void check(String key, TlsFiles files) throws ConfigException {
    if (files.authorities().isEmpty()) {
      throw new ConfigException(
          key
              + " is true, but no authority is trusted; write ca_file, the authority's"
              + " certificate");
    }
    if (files.certificate().isEmpty()) {
      throw new ConfigException(
          key + " is true, but this agent has no certificate; write cert_file and key_file");
    }
  }

  private TlsSettings settings(
      Section place,
      TlsFiles files,
      boolean required,
      boolean incoming,
      boolean outgoing,
      Set<String> names) {
    String oldest = version(first(place.minVersion, defaults.minVersion, "TLSv1_2"));
    List<String> suites = new ArrayList<>();
    for (String each : first(place.cipherSuites, defaults.cipherSuites, "").split(",", -1)) {
      if (!each.isBlank()) {
        suites.add(each.strip());
      }
    }
    return new TlsSettings(
        files,
        required,
        incoming,
        outgoing,
        names,
        OLDEST_FIRST.subList(Math.max(0, OLDEST_FIRST.indexOf(oldest)), OLDEST_FIRST.size()),
        suites,
        negotiate && !required,
        files.authorities().isEmpty() ? List.of() : crlUrls);
  }
}
