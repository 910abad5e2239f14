package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import java.util.Map;
import java.util.TreeMap;

/**
 * The tags of a member, with the same names and values as those of Consul agents. Programs that
 * list members, of Consul or of discovery, recognize servers by them.
 */
public final class Tags {
  /**
   * Version of Consul's protocol between agents that is used, and the highest that is supported.
   */
  private static final String PROTOCOL = "2";

  private static final String PROTOCOL_MAX = "3";

  /** Version of Consul's Raft protocol, by which its tools evaluate servers. */
  private static final String RAFT = "3";

  /** Role of servers. */
  private static final String SERVER = "consul";

  private static final String CLIENT = "node";

  /** Marks an agent that restarts. Consul agents have no such tag and ignore it. */
  private static final String RESTARTS = "restarts";

  /** Marks an agent whose node may have statuses from before a crash or a reboot. */
  private static final String STARTS = "starts";

  /** Marks an agent that fetches the gossip keys from the servers. */
  private static final String MANAGED_KEYS = "managed_keys";

  private Tags() {}

  /**
   * Returns the tags of any agent.
   *
   * @param id UUID of the node
   * @param build version, a colon, revision
   */
  private static Map<String, String> common(String datacenter, String id, String build) {
    Map<String, String> tags = new TreeMap<>();
    tags.put("acls", "0");
    tags.put("build", build + ":");
    tags.put("dc", datacenter);
    tags.put("id", id);
    tags.put("segment", "");
    tags.put("vsn", PROTOCOL);
    tags.put("vsn_max", PROTOCOL_MAX);
    tags.put("vsn_min", PROTOCOL);
    return tags;
  }

  /**
   * Returns the tags of a server.
   *
   * @param port for other servers and for client agents
   * @param expect number of servers with which the cluster is formed; 0 if this one only joins
   * @param tls whether it requests a certificate from clients
   */
  public static Map<String, String> server(
      String datacenter, String id, String build, int port, int expect, boolean tls) {
    Map<String, String> tags = common(datacenter, id, build);
    tags.put("role", SERVER);
    tags.put("port", Integer.toString(port));
    tags.put("raft_vsn", RAFT);
    if (expect == 1) {
      tags.put("bootstrap", "1");
    } else if (expect > 1) {
      tags.put("expect", Integer.toString(expect));
    }
    if (tls) {
      tags.put("use_tls", "1");
    }
    return tags;
  }

  /** Returns the tags of a client agent. */
  public static Map<String, String> client(String datacenter, String id, String build) {
    Map<String, String> tags = common(datacenter, id, build);
    tags.put("role", CLIENT);
    return tags;
  }

  /** Returns the tags of an agent from its stop until it has started again. */
  static Map<String, String> restarting(Map<String, String> usual) {
    return with(usual, RESTARTS);
  }

  /** Returns the tags of an agent from a crash or reboot until it has written its statuses. */
  static Map<String, String> starting(Map<String, String> usual) {
    return with(usual, STARTS);
  }

  /** Returns the tags of an agent that fetches the gossip keys from the servers. */
  static Map<String, String> withManagedKeys(Map<String, String> usual) {
    return with(usual, MANAGED_KEYS);
  }

  private static Map<String, String> with(Map<String, String> usual, String mark) {
    Map<String, String> tags = new TreeMap<>(usual);
    tags.put(mark, "1");
    return tags;
  }

  /** Whether the member has yet to write its statuses after a crash or a reboot. */
  public static boolean isStarting(Member member) {
    return member.tags().containsKey(STARTS);
  }

  /** Whether the member fetches the gossip keys from the servers. */
  public static boolean hasManagedKeys(Member member) {
    return member.tags().containsKey(MANAGED_KEYS);
  }

  static boolean isServer(Member member) {
    return isServer(member.tags());
  }

  static boolean isServer(Map<String, String> tags) {
    return SERVER.equals(tags.get("role"));
  }

  /** Returns the version of the member's program; empty if it names none. */
  public static String version(Member member) {
    return member.tags().getOrDefault("build", "").split(":", 2)[0];
  }

  /** Whether the member announced a restart before it stopped. */
  public static boolean isRestarting(Member member) {
    return member.tags().containsKey(RESTARTS);
  }

  /** Whether the member is an agent of that datacenter, and not a plain Serf agent in its pool. */
  public static boolean isAgent(Member member, String datacenter) {
    String role = member.tags().get("role");
    return datacenter.equals(member.tags().get("dc"))
        && (SERVER.equals(role) || CLIENT.equals(role));
  }

  /**
   * Returns the address on which a server of that datacenter listens for other servers, {@code
   * ip:port}, or an empty text for any other member.
   */
  public static String serverAddress(Member member, String datacenter) {
    String port = member.tags().getOrDefault("port", "");
    if (!isServer(member)
        || !datacenter.equals(member.tags().get("dc"))
        || !port.matches("[0-9]{1,5}")) {
      return "";
    }
    return new Endpoint(member.endpoint().address(), Integer.parseInt(port)).toString();
  }
}
