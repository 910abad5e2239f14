package io.discovery.config;

import io.discovery.document.Fields;
import io.discovery.document.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Consul's keys for other datacenters while the sources are read. Earlier versions accepted any
 * value for them, so a value that cannot be used is only reported.
 */
final class WanDraft {
  private final Set<String> addresses = new LinkedHashSet<>();

  void read(Fields fields, Map<String, String> taggedAddresses) {
    for (String key : List.of("retry_join_wan", "start_join_wan")) {
      Value given = fields.raw(key);
      List<Value> all =
          given instanceof Value.Arr list
              ? list.items()
              : given == null ? List.of() : List.of(given);
      for (Value each : all) {
        if (each instanceof Value.Text text && WanAddress.parse(text.text(), 1) != null) {
          addresses.add(text.text());
        } else if (!ConfigDraft.empty(each)) {
          fields.notice(
              key,
              "has an entry that is not the address of a server, which is ignored",
              "write addresses such as 192.0.2.7 or a.paris.example.lan");
        }
      }
    }
    Value advertised = fields.raw("advertise_addr_wan");
    if (advertised instanceof Value.Text text
        && io.discovery.catalog.Addresses.literal(text.text()) != null) {
      taggedAddresses.put("wan", text.text());
      taggedAddresses.put(text.text().contains(":") ? "wan_ipv6" : "wan_ipv4", text.text());
    } else if (advertised != null && !ConfigDraft.empty(advertised)) {
      fields.notice(
          "advertise_addr_wan",
          "is not an IP address, and is ignored",
          "write one such as 192.0.2.7");
    }
  }

  /** Returns the addresses to join, {@code host:port}. */
  List<String> finish(AgentConfig.Ports ports) {
    Set<String> found = new LinkedHashSet<>();
    for (String each : addresses) {
      String gossipPort = ":" + ports.serfWan();
      String address =
          WanAddress.parse(
              each.endsWith(gossipPort)
                  ? each.substring(0, each.length() - gossipPort.length())
                  : each,
              ports.server());
      if (address != null) {
        found.add(address);
      }
    }
    return List.copyOf(found);
  }
}
