package io.discovery.config;

import io.discovery.catalog.FoldedNames;
import io.discovery.document.Fields;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads the objects of {@code datacenters}. */
final class DatacentersSection implements SectionFiles.Section<DatacenterSettings> {
  static final String KEY = "datacenters";

  @Override
  public String key() {
    return KEY;
  }

  @Override
  public int limit() {
    return Directory.MAX_DATACENTERS;
  }

  @Override
  public DatacenterSettings read(Fields fields) {
    String name = FoldedNames.fold(fields.text("name", ""));
    if (!Directory.isName(name)) {
      fields.refuse(
          "name",
          name.isEmpty() ? "is missing" : "is not the name of a datacenter",
          "write the value of datacenter on its servers");
    }
    boolean tls = fields.bool("tls", true);
    String caFile = path(fields, "ca_file");
    String crlFile = path(fields, "crl_file");
    Set<String> certnames = new TreeSet<>();
    fields.textList("server_certnames").forEach(each -> certnames.add(FoldedNames.fold(each)));
    if (!tls && (!caFile.isEmpty() || !certnames.isEmpty())) {
      fields.refuse(
          "tls",
          "is false, but the entry names certificates",
          "remove tls, or ca_file and server_certnames");
    }
    if (caFile.isEmpty() && !crlFile.isEmpty()) {
      fields.refuse(
          "crl_file",
          "is set without ca_file",
          "add ca_file, or remove crl_file to use the revocation lists of the local datacenter");
    }
    return new DatacenterSettings(
        name,
        servers(fields),
        fields.bool("dial", true),
        fields.bool("read_only", false),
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
      String address = WanAddress.parse(each, AgentConfig.Ports.DEFAULT.server());
      if (address == null) {
        fields.refuse(
            "servers",
            "contains \"" + each + "\", which is not the address of a server",
            "write one such as 192.0.2.7, [fd00::2]:8300 or a.paris.example.lan");
      } else {
        servers.add(address);
      }
    }
    return List.copyOf(servers);
  }

  private static String path(Fields fields, String key) {
    String path = fields.text(key, "");
    if (!path.isEmpty() && (!path.startsWith("/") || path.indexOf('\0') >= 0)) {
      fields.refuse(key, "is not an absolute path", "write one such as /etc/discovery/paris.pem");
    }
    return path;
  }

  @Override
  public String conflict(DatacenterSettings entry, DatacenterSettings other) {
    return entry.name().equals(other.name()) ? "has the same name as" : "";
  }
}
