package io.discovery.doctor;

import io.discovery.doctor.LocalInstallation.Server;
import io.discovery.doctor.firewall.IptablesRules;
import io.discovery.doctor.firewall.NftRules;
import io.discovery.doctor.firewall.Packet;
import io.discovery.doctor.firewall.Ruleset;
import io.discovery.document.DocumentException;
import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether the packet filter of this host accepts new connections from the servers. */
final class FirewallProbe {
  /** The rules by the name of the program that changes them. */
  private final Map<String, Ruleset> rulesets = new LinkedHashMap<>();

  private final InetAddress address;
  private final @Nullable String device;

  private FirewallProbe(InetAddress address, @Nullable String device) {
    this.address = address;
    this.device = device;
  }

  static List<Finding> examine(Machine machine, Node node, List<Server> servers)
      throws IOException {
    InetAddress address = InetAddress.ofLiteral(node.address());
    if (address.isLoopbackAddress() || node.ports().isEmpty()) {
      return List.of(Finding.unused("the agent opens no port to other machines"));
    }
    NetworkInterface device = NetworkInterface.getByInetAddress(address);
    // The rules name the interface, not its alias such as eth0:1.
    FirewallProbe probe =
        new FirewallProbe(
            address, device == null ? null : device.getName().replaceFirst(":.*", ""));
    probe.read(machine);
    List<InetAddress> sources = new ArrayList<>();
    for (Server server : servers) {
      try {
        Stream.of(InetAddress.getAllByName(server.host()))
            .filter(each ->
                each.getClass().equals(address.getClass())
                    && !each.equals(address)
                    && !each.isLoopbackAddress())
            .forEach(sources::add);
      } catch (UnknownHostException e) {
        // The probe of the servers reports it.
      }
    }
    return probe.findings(node.ports(), sources);
  }

  private void read(Machine machine) throws NotExamined {
    String iptables = address instanceof Inet6Address ? "ip6tables" : "iptables";
    Optional<String> saved = machine.run(iptables + "-save");
    IptablesRules rules = new IptablesRules(saved.orElse(""));
    saved.ifPresent(_ -> rulesets.put(iptables, rules));
    if (saved.orElse("").contains("-legacy tables present")) {
      machine
          .run(iptables + "-legacy-save")
          .ifPresent(text -> rulesets.put(iptables + "-legacy", new IptablesRules(text)));
    }
    Optional<String> json = machine.run("nft", "-j", "list", "ruleset");
    try {
      if (json.isPresent()) {
        // Its standard error is in the same text.
        NftRules nft = new NftRules(json.get().replaceAll("# Warning: .*\n", ""), rules);
        nft.misprintedTables(address instanceof Inet6Address).forEach(rules::ignore);
        rulesets.put("nft", nft);
      }
    } catch (DocumentException e) {
      throw new NotExamined(
          "the output of nft is not valid JSON", "run \"nft list ruleset\" yourself");
    }
    if (rulesets.isEmpty()) {
      throw new NotExamined(
          "neither nft nor " + iptables + " is installed",
          "install nftables if this machine filters packets");
    }
  }

  /** The same verdict of one chain for one or more ports. */
  private record Obstacle(String program, Ruleset.Decision decision, String sources) {}

  private List<Finding> findings(List<Node.Port> ports, List<InetAddress> sources) {
    Map<Obstacle, List<Node.Port>> obstacles = new LinkedHashMap<>();
    for (Node.Port port : ports) {
      rulesets.forEach((program, rules) ->
          decisions(rules, port, sources)
              .forEach((decision, from) ->
                  obstacles
                      .computeIfAbsent(
                          new Obstacle(program, decision, String.join(", ", from)),
                          _ -> new ArrayList<>())
                      .add(port)));
    }
    obstacles.keySet().removeIf(each -> each.decision().verdict() == Ruleset.Verdict.ACCEPTED);
    if (obstacles.isEmpty()) {
      String programs = String.join(" and ", rulesets.keySet());
      return List.of(Finding.ok("the rules of " + programs + " accept " + Node.Port.list(ports)));
    }
    return obstacles.entrySet().stream()
        .map(each -> finding(each.getKey(), each.getValue()))
        .toList();
  }

  private Map<Ruleset.Decision, List<String>> decisions(
      Ruleset rules, Node.Port port, List<InetAddress> sources) {
    if (sources.isEmpty()) {
      return Map.of(rules.decide(packet(port, null)), List.of("other machines"));
    }
    return sources.stream()
        .collect(
            Collectors.groupingBy(
                source -> rules.decide(packet(port, source)),
                LinkedHashMap::new,
                Collectors.mapping(InetAddress::getHostAddress, Collectors.toList())));
  }

  /** An address that no interface has is translated on the way, so the packet has another one. */
  private Packet packet(Node.Port port, @Nullable InetAddress source) {
    boolean ipv6 = address instanceof Inet6Address;
    return new Packet(
        ipv6, port.protocol(), port.number(), source, device == null ? null : address, device);
  }

  private Finding finding(Obstacle obstacle, List<Node.Port> ports) {
    String chain = obstacle.decision().chain();
    String name = obstacle.program() + " chain " + chain;
    String remedy =
        "add a rule that allows this traffic; put it in that chain, and also in the file or Puppet"
            + " manifest that creates the chain";
    IptablesRules table =
        chain.startsWith("filter ")
                && rulesets.get(obstacle.program()) instanceof IptablesRules rules
            ? rules
            : new IptablesRules("");
    if (chain.contains(" firewalld ") || table.has("filter", "INPUT_ZONES")) {
      name = "firewalld";
      remedy = firewalld(ports);
    } else if (table.has("filter", "ufw-user-input") || table.has("filter", "ufw6-user-input")) {
      name = "ufw";
      remedy =
          ports.stream()
              .map(port -> ShellWords.of("ufw", "allow", port.toString()))
              .collect(Collectors.joining(" && ", "run ", ""));
    }
    String traffic = Node.Port.list(ports) + " from " + obstacle.sources();
    return obstacle.decision().verdict() == Ruleset.Verdict.DROPPED
        ? Finding.problem(name + " blocks " + traffic, remedy)
        : Finding.unknown(
            "this probe cannot tell whether " + name + " allows " + traffic,
            "read the rules yourself, or see the probe \"ports\", which tests whether the servers"
                + " reach this machine");
  }

  private String firewalld(List<Node.Port> ports) {
    List<String> words = new ArrayList<>(List.of("firewall-cmd", "--permanent"));
    ports.forEach(port -> words.add("--add-port=" + port));
    return "run %s && firewall-cmd --reload; add --zone if %s is not in the default zone"
        .formatted(ShellWords.of(words), device == null ? "the interface" : device);
  }
}
