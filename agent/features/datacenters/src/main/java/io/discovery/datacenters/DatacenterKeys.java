package io.discovery.datacenters;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.WanAddress;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.DisplayText;
import io.discovery.document.Fields;
import io.discovery.document.Value;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The key {@code datacenters}, and Consul's keys for joining other datacenters. */
public final class DatacenterKeys {
  public static final ConfigSection SECTION =
      new ConfigSection().describe("start_join_wan", "The same as retry_join_wan.");

  public static final FollowedKey<Entries<DatacenterSettings>> DECLARED =
      SECTION.entries(
          "datacenters",
          "The other datacenters. Only servers read this key. See docs/operate/datacenters.md.",
          Directory.MAX_DATACENTERS,
          DatacenterKeys::read,
          (one, other) -> one.name().equals(other.name()) ? "has the same name as" : "");

  private static final ConfigKey<List<String>> GIVEN_JOIN =
      SECTION
          .list("retry_join_wan", DatacenterKeys::addresses)
          .also("start_join_wan")
          .doc("Servers of other datacenters to connect to. See docs/operate/datacenters.md.");

  /** Servers of other datacenters to connect to, {@code host:port}. */
  public static final ConfigKey<List<String>> JOIN = SECTION.derive(DatacenterKeys::join);

  private DatacenterKeys() {}

  /** Earlier versions accepted any value, so one that cannot be used is only reported. */
  private static List<String> addresses(Fields fields, String key) {
    Value given = Objects.requireNonNull(fields.raw(key));
    List<String> addresses = new ArrayList<>();
    for (Value each : given instanceof Value.Arr list ? list.items() : List.of(given)) {
      if (each instanceof Value.Text text && WanAddress.parse(text.text(), 1) != null) {
        addresses.add(text.text());
      } else if (!each.isBlank()) {
        fields.notice(
            key,
            "has an entry that is ignored because it is not the address of a server",
            "write addresses such as 192.0.2.7 or a.paris.example.lan");
      }
    }
    return addresses;
  }

  private static List<String> join(ConfigValues config) {
    String gossipPort = ":" + config.get(NetworkKeys.WAN_PORT);
    return config.get(GIVEN_JOIN).stream()
        .map(each -> each.endsWith(gossipPort) ? each.substring(0, each.lastIndexOf(':')) : each)
        .map(each -> WanAddress.parse(each, config.get(NetworkKeys.SERVER_PORT)))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static DatacenterSettings read(Fields fields) {
    String name = FoldedNames.fold(fields.text("name", ""));
    if (!Directory.isName(name)) {
      fields.refuse(
          "name",
          name.isEmpty() ? "is missing" : "is not the name of a datacenter",
          "write the name that its servers set in \"datacenter\"");
    }
    boolean tls = fields.bool("tls", true);
    String caFile = path(fields, "ca_file");
    String crlFile = path(fields, "crl_file");
    Set<String> certnames = new TreeSet<>();
    fields.textList("server_certnames").forEach(each -> certnames.add(FoldedNames.fold(each)));
    if (!tls && (!caFile.isEmpty() || !certnames.isEmpty())) {
      fields.refuse(
          "tls",
          "certificates are configured for this datacenter, but TLS is turned off",
          "remove \"tls\" to use TLS, or else remove ca_file and server_certnames");
    }
    if (caFile.isEmpty() && !crlFile.isEmpty()) {
      fields.refuse(
          "crl_file",
          "the entry has no ca_file, which is needed to verify this revocation list",
          "add ca_file, or remove crl_file to use the revocation lists of the local datacenter");
    }
    return new DatacenterSettings(
        name,
        servers(fields),
        fields.bool("dial", true),
        fields.bool("read_only", true),
        tls,
        caFile,
        crlFile,
        certnames);
  }

  private static List<String> servers(Fields fields) {
    List<String> written = fields.textList("servers");
    if (written.isEmpty() || written.size() > Directory.MAX_SERVERS) {
      fields.refuse(
          "servers",
          written.isEmpty() ? "is missing" : "has too many entries",
          "write the addresses of 1 to " + Directory.MAX_SERVERS + " of its servers");
    }
    Set<String> servers = new LinkedHashSet<>();
    for (String each : written) {
      String address = WanAddress.parse(each, NetworkKeys.DEFAULT_SERVER_PORT);
      if (address == null) {
        fields.refuse(
            "servers",
            "contains " + DisplayText.quoted(each) + ", which is not the address of a server",
            "write an address such as 192.0.2.7, [fd00::2]:8300 or a.paris.example.lan");
      } else {
        servers.add(address);
      }
    }
    return List.copyOf(servers);
  }

  private static String path(Fields fields, String key) {
    String path = fields.text(key, "");
    if (!path.isEmpty() && (!path.startsWith("/") || path.indexOf('\0') >= 0)) {
      fields.refuse(
          key, "is not an absolute path", "write a path such as /etc/discovery/paris.pem");
    }
    return path;
  }
}
