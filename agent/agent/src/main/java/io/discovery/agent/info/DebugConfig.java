package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.api.AgentInfo.Setting;
import io.discovery.config.AgentConfig;
import io.discovery.os.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The configuration under the names and in the forms of Consul's {@code DebugConfig}. */
final class DebugConfig {
  private final SortedMap<String, Setting> settings = new TreeMap<>();

  private DebugConfig() {}

  static SortedMap<String, Setting> of(AgentConfig config, String nodeId) {
    DebugConfig all = new DebugConfig();
    all.text("NodeID", nodeId);
    all.agent(config);
    all.clients(config);
    all.members(config);
    return all.settings;
  }

  private void agent(AgentConfig config) {
    text("DataDir", config.dataDirectory().toString());
    text("Datacenter", config.datacenter());
    text("LogLevel", config.logLevel());
    text("NodeName", config.nodeName());
    text("Version", Version.CURRENT);
    flag("ACLsEnabled", config.access().acl().enabled());
    text("ACLDefaultPolicy", config.access().acl().defaultAllow() ? "allow" : "deny");
    flag("ConnectEnabled", false);
    flag("EnableDebug", false);
    flag("EnableRemoteScriptChecks", config.scriptChecksOverHttp());
    flag("ServerMode", config.server());
  }

  private void clients(AgentConfig config) {
    AgentConfig.Ports ports = config.ports();
    texts("ClientAddrs", config.dnsAddresses());
    text("DNSAltDomain", config.dns().altDomain());
    text("DNSDomain", config.dns().domain());
    flag("DNSOnlyPassing", config.dns().onlyPassing());
    number("DNSPort", ports.dns());
    List<String> dns = new ArrayList<>();
    for (String protocol : ports.dns() < 0 ? List.<String>of() : List.of("tcp", "udp")) {
      config.dnsAddresses().forEach(host -> dns.add(url(protocol, host, ports.dns())));
    }
    texts("DNSAddrs", dns);
    texts("HTTPAddrs", urls(config.httpAddresses()));
    number("HTTPPort", ports.http());
    texts("HTTPSAddrs", urls(config.httpsAddresses()));
    number("HTTPSPort", ports.https());
    texts("GRPCAddrs", List.of());
    number("GRPCPort", -1);
  }

  private void members(AgentConfig config) {
    AgentConfig.Ports ports = config.ports();
    AgentConfig.Gossip gossip = config.gossip();
    text("AdvertiseAddrLAN", config.advertiseAddress());
    text("BindAddr", config.bindAddress());
    text("RPCAdvertiseAddr", url("tcp", config.advertiseAddress(), ports.server()));
    text("RPCBindAddr", url("tcp", config.bindAddress(), ports.server()));
    number("ServerPort", ports.server());
    text("SerfAdvertiseAddrLAN", url("tcp", config.advertiseAddress(), ports.serfLan()));
    text("SerfBindAddrLAN", url("tcp", gossip.bindAddress(), ports.serfLan()));
    number("SerfPortLAN", ports.serfLan());
    flag("LeaveOnTerm", gossip.leaveOnTerminate());
    flag("SkipLeaveOnInt", gossip.skipLeaveOnInterrupt());
    flag("RejoinAfterLeave", gossip.rejoinAfterLeave());
  }

  private static String url(String protocol, String host, int port) {
    return port < 0 ? "" : protocol + "://" + new HostPort(host, port);
  }

  private static List<String> urls(List<String> addresses) {
    return addresses.stream().map(each -> each.contains("://") ? each : "tcp://" + each).toList();
  }

  private void text(String name, String value) {
    settings.put(name, new Setting.Text(value));
  }

  private void texts(String name, List<String> values) {
    settings.put(name, new Setting.Texts(values));
  }

  private void number(String name, long value) {
    settings.put(name, new Setting.Int(value));
  }

  private void flag(String name, boolean value) {
    settings.put(name, new Setting.Flag(value));
  }
}
