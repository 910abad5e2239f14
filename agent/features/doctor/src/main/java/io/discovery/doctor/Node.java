package io.discovery.doctor;

import io.discovery.api.json.Json;
import io.discovery.api.model.AgentJson;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.NetworkKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of the agent that the probes need. A port that is turned off is negative.
 *
 * @param address the advertised IP address
 */
record Node(
    String name,
    boolean server,
    String address,
    int gossipPort,
    int serverPort,
    int dnsPort,
    List<String> domains) {

  /** A port for other agents. */
  record Port(int number, String protocol) {
    static String list(List<Port> ports) {
      return String.join(", ", ports.stream().map(Port::toString).toList());
    }

    @Override
    public String toString() {
      return number + "/" + protocol;
    }
  }

  static Node of(AgentConfig config) {
    return new Node(
        config.nodeName(),
        config.server(),
        config.advertiseAddress(),
        config.get(NetworkKeys.GOSSIP_PORT),
        config.get(NetworkKeys.SERVER_PORT),
        config.get(DnsKeys.PORT),
        config.get(DnsKeys.DOMAINS));
  }

  static Node of(AgentJson.SelfJson self) {
    return new Node(
        self.config().nodeName(),
        self.config().server(),
        self.member().addr(),
        port(self, "SerfPortLAN"),
        port(self, "ServerPort"),
        port(self, "DNSPort"),
        domains(setting(self, "DNSDomain"), setting(self, "DNSAltDomain")));
  }

  private static List<String> domains(String first, String second) {
    return Stream.of(first, second)
        .map(each -> each.replaceFirst("\\.$", ""))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private static int port(AgentJson.SelfJson self, String name) {
    String text = setting(self, name);
    return text.isEmpty() ? -1 : Integer.parseInt(text);
  }

  private static String setting(AgentJson.SelfJson self, String name) {
    return self.debugConfig().get(name) instanceof Json.Raw raw
        ? Json.read(raw.text().getBytes(StandardCharsets.UTF_8), String.class)
        : "";
  }

  /** The ports that other agents must reach. */
  List<Port> ports() {
    List<Port> ports = new ArrayList<>();
    if (server) {
      ports.add(new Port(serverPort, "tcp"));
    }
    if (gossipPort >= 0) {
      ports.add(new Port(gossipPort, "tcp"));
      ports.add(new Port(gossipPort, "udp"));
    }
    return ports;
  }
}
