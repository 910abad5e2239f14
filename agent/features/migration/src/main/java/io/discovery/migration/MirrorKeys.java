package io.discovery.migration;

import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.migration.consul.ConsulClient;
import io.discovery.tls.TlsFiles;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The key {@code consul_mirror}. */
public final class MirrorKeys {
  public static final ConfigSection SECTION = new ConfigSection();

  public static final FollowedKey<Entries<MirrorSettings>> SETTINGS =
      SECTION.entries(
          "consul_mirror",
          "A Consul cluster whose services the servers mirror into the catalog."
              + " See docs/start/consul.md.",
          1,
          MirrorKeys::read,
          (_, _) ->
              "only one Consul cluster can be mirrored, but consul_mirror is already configured"
                  + " in");

  private static final String ADDRESS = "127.0.0.1:8500";

  /** Each one that does not answer delays a round by some seconds. */
  private static final int MAX_ADDRESSES = 16;

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

  /** Enough to install and start an agent; a machine that was shut down is answered as long. */
  private static final Duration HANDOVER = Duration.ofMinutes(1);

  private MirrorKeys() {}

  static MirrorSettings read(Fields fields) {
    Duration interval = fields.duration("interval", INTERVAL);
    if (interval.compareTo(INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
      fields.refuse(
          "interval", "is not between a second and a minute", "write a duration such as 1s");
    }
    Secret token = SecretFields.text(fields, "token");
    String tokenFile = file(fields, "token_file");
    if (!token.isEmpty() && !tokenFile.isEmpty()) {
      fields.refuse("token_file", "is set together with \"token\"", "keep one of the two");
    }
    List<HttpUrl> addresses = addresses(fields);
    TlsFiles tls =
        new TlsFiles(
            file(fields, "ca_file"), file(fields, "cert_file"), file(fields, "key_file"), "");
    if (fields.has("cert_file") != fields.has("key_file")) {
      fields.refuse(
          "cert_file", "only one of cert_file and key_file is set", "set both, or neither");
    }
    if ((fields.has("ca_file") || fields.has("cert_file"))
        && !addresses.stream().allMatch(HttpUrl::tls)) {
      fields.refuse(
          "addresses",
          "has an address without TLS, although ca_file or cert_file is set",
          "write https://HOST:PORT");
    }
    return new MirrorSettings(
        fields.bool("enabled", true),
        addresses,
        fields.text("datacenter", ""),
        token,
        tokenFile,
        tls,
        fields.text("tls_server_name", ""),
        interval,
        fields.duration("handover", HANDOVER));
  }

  private static List<HttpUrl> addresses(Fields fields) {
    List<Secret> written =
        fields.raw("addresses") instanceof Value.Text
            ? List.of(SecretFields.text(fields, "addresses"))
            : SecretFields.textList(fields, "addresses");
    if (written.size() > MAX_ADDRESSES) {
      fields.refuse(
          "addresses", "has more than " + MAX_ADDRESSES + " entries", "list Consul's servers");
    }
    List<HttpUrl> addresses = new ArrayList<>();
    for (Secret each : written.isEmpty() ? List.of(Secret.of(ADDRESS)) : written) {
      try {
        addresses.add(ConsulClient.url(each.reveal()));
      } catch (URISyntaxException e) {
        fields.refuse(
            "",
            "entry %d of \"addresses\" is invalid: %s"
                .formatted(written.indexOf(each) + 1, e.getReason()),
            "write HOST:PORT or https://HOST:PORT");
      }
    }
    return addresses;
  }

  private static String file(Fields fields, String key) {
    // Users write the token or the key itself here by mistake.
    String path = SecretFields.text(fields, key).reveal();
    if (!path.isEmpty() && (!path.startsWith("/") || path.indexOf('\0') >= 0)) {
      fields.refuse(key, "is not an absolute path", "write the full path of the file");
    }
    return path;
  }
}
