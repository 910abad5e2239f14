package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.api.AgentInfo.Setting;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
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
    text("LogLevel", config.get(NodeKeys.LOG_LEVEL));
    text("NodeName", config.nodeName());
    text("Version", Version.CURRENT);
    flag("ACLsEnabled", config.access().acl().enabled());
    text("ACLDefaultPolicy", config.access().acl().defaultAllow() ? "allow" : "deny");
    flag("ConnectEnabled", false);
    flag("EnableDebug", false);
    flag("EnableRemoteScriptChecks", config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP));
    flag("ServerMode", config.server());
  }

  private void clients(AgentConfig config) {
    texts("ClientAddrs", config.get(DnsKeys.ADDRESSES));
    text("DNSAltDomain", config.get(DnsKeys.ALT_DOMAIN));
    text("DNSDomain", config.get(DnsKeys.DOMAIN));
    flag("DNSOnlyPassing", config.get(DnsKeys.ONLY_PASSING));
    number("DNSPort", config.get(DnsKeys.PORT));
    List<String> dns = new ArrayList<>();
    for (String protocol :
        config.get(DnsKeys.PORT) < 0 ? List.<String>of() : List.of("tcp", "udp")) {
      config
          .get(DnsKeys.ADDRESSES)
          .forEach(host -> dns.add(url(protocol, host, config.get(DnsKeys.PORT))));
    }
    texts("DNSAddrs", dns);
    texts("HTTPAddrs", urls(config.get(ListenerKeys.ADDRESSES)));
    number("HTTPPort", config.get(ListenerKeys.PORT));
    texts("HTTPSAddrs", urls(config.get(ListenerKeys.HTTPS_ADDRESSES)));
    number("HTTPSPort", config.get(ListenerKeys.HTTPS_PORT));
    texts("GRPCAddrs", List.of());
    number("GRPCPort", -1);
  }

  private void members(AgentConfig config) {
    text("AdvertiseAddrLAN", config.advertiseAddress());
    text("BindAddr", config.bindAddress());
    text(
        "RPCAdvertiseAddr",
        url("tcp", config.advertiseAddress(), config.get(NetworkKeys.SERVER_PORT)));
    text("RPCBindAddr", url("tcp", config.bindAddress(), config.get(NetworkKeys.SERVER_PORT)));
    number("ServerPort", config.get(NetworkKeys.SERVER_PORT));
    text(
        "SerfAdvertiseAddrLAN",
        url("tcp", config.advertiseAddress(), config.get(NetworkKeys.GOSSIP_PORT)));
    text(
        "SerfBindAddrLAN",
        url("tcp", config.get(MemberKeys.BIND), config.get(NetworkKeys.GOSSIP_PORT)));
    number("SerfPortLAN", config.get(NetworkKeys.GOSSIP_PORT));
    flag("LeaveOnTerm", config.get(MemberKeys.LEAVE_ON_TERMINATE));
    flag("SkipLeaveOnInt", config.get(MemberKeys.SKIP_LEAVE_ON_INTERRUPT));
    flag("RejoinAfterLeave", config.get(MemberKeys.REJOIN_AFTER_LEAVE));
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
