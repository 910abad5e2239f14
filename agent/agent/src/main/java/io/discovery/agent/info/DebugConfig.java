package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.os.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The configuration under the names and in the forms of Consul's {@code DebugConfig}. */
final class DebugConfig {
  private static final int DNS_PORT = 53;

  private final Map<String, Object> settings = new TreeMap<>();

  private DebugConfig() {}

  static Map<String, Object> of(AgentConfig config, String nodeId) {
    DebugConfig all = new DebugConfig();
    all.settings.put("NodeID", nodeId);
    all.agent(config);
    all.clients(config);
    all.members(config);
    return all.settings;
  }

  private void agent(AgentConfig config) {
    settings.put("DataDir", config.dataDirectory().toString());
    settings.put("Datacenter", config.datacenter());
    settings.put("LogLevel", config.get(NodeKeys.LOG_LEVEL));
    settings.put("NodeName", config.nodeName());
    settings.put("Version", Version.CURRENT);
    settings.put("ACLsEnabled", config.access().acl().enabled());
    settings.put("ACLDefaultPolicy", config.access().acl().defaultAllow() ? "allow" : "deny");
    settings.put("ConnectEnabled", false);
    settings.put("EnableDebug", false);
    settings.put("EnableRemoteScriptChecks", config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP));
    settings.put("ServerMode", config.server());
  }

  private void clients(AgentConfig config) {
    settings.put("ClientAddrs", config.get(DnsKeys.ADDRESSES));
    settings.put("DNSAltDomain", config.get(DnsKeys.ALT_DOMAIN));
    settings.put("DNSDomain", config.get(DnsKeys.DOMAIN));
    settings.put("DNSOnlyPassing", config.get(DnsKeys.ONLY_PASSING));
    int port = config.get(DnsKeys.PORT);
    settings.put("DNSPort", port);
    List<String> hosts = port < 0 ? List.of() : config.get(DnsKeys.ADDRESSES);
    List<String> dns = new ArrayList<>();
    List.of("tcp", "udp").forEach(over -> hosts.forEach(host -> dns.add(url(over, host, port))));
    settings.put("DNSAddrs", dns);
    settings.put("HTTPAddrs", urls(config.get(ListenerKeys.ADDRESSES)));
    settings.put("HTTPPort", config.get(ListenerKeys.PORT));
    settings.put("HTTPSAddrs", urls(config.get(ListenerKeys.HTTPS_ADDRESSES)));
    settings.put("HTTPSPort", config.get(ListenerKeys.HTTPS_PORT));
    settings.put("HTTPBlockEndpoints", config.get(ListenerKeys.HTTP_CONFIG).blockedEndpoints());
    settings.put(
        "AllowWriteHTTPFrom",
        config.get(ListenerKeys.HTTP_CONFIG).writers().ranges().stream()
            .map(each -> each.network().getHostAddress() + "/" + each.bits())
            .toList());
    settings.put(
        "DNSRecursors",
        config.get(DnsKeys.RECURSORS).stream()
            .map(each ->
                each.getPort() == DNS_PORT
                    ? each.getHostString()
                    : new HostPort(each.getHostString(), each.getPort()).toString())
            .toList());
    settings.put("GRPCAddrs", List.of());
    settings.put("GRPCPort", -1);
  }

  private void members(AgentConfig config) {
    settings.put("AdvertiseAddrLAN", config.advertiseAddress());
    settings.put("BindAddr", config.bindAddress());
    int server = config.get(NetworkKeys.SERVER_PORT);
    settings.put("RPCAdvertiseAddr", url("tcp", config.advertiseAddress(), server));
    settings.put("RPCBindAddr", url("tcp", config.bindAddress(), server));
    settings.put("ServerPort", server);
    int gossip = config.get(NetworkKeys.GOSSIP_PORT);
    settings.put("SerfAdvertiseAddrLAN", url("tcp", config.advertiseAddress(), gossip));
    settings.put("SerfBindAddrLAN", url("tcp", config.get(MemberKeys.BIND), gossip));
    settings.put("SerfPortLAN", gossip);
    settings.put("RetryJoinLAN", config.get(MemberKeys.RETRY_JOIN));
    settings.put("LeaveOnTerm", config.get(MemberKeys.LEAVE_ON_TERMINATE));
    settings.put("SkipLeaveOnInt", config.get(MemberKeys.SKIP_LEAVE_ON_INTERRUPT));
    settings.put("RejoinAfterLeave", config.get(MemberKeys.REJOIN_AFTER_LEAVE));
  }

  private static String url(String protocol, String host, int port) {
    return port < 0 ? "" : protocol + "://" + new HostPort(host, port);
  }

  private static List<String> urls(List<String> addresses) {
    return addresses.stream().map(each -> each.contains("://") ? each : "tcp://" + each).toList();
  }
}
