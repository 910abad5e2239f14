package io.discovery.backend.forwarding;

import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that an agent received and forwards.
 *
 * @param target path and query as received
 * @param headers the headers that may affect the response
 * @param node name of the forwarding agent's node
 * @param about name of the node whose agent must answer; empty if any server can answer
 * @param caller who has sent it to the forwarding agent
 * @param via the client agent that forwards it, as the receiving server has verified it; null for
 *     servers and within an agent
 */
public record ForwardedRequest(
    String method,
    String target,
    List<Header> headers,
    byte[] body,
    String node,
    String about,
    Caller caller,
    Credential.@Nullable Agent via) {
  private static final byte[] NOTHING = {};

  public ForwardedRequest {
    headers = List.copyOf(headers);
  }

  /** Creates a request of the forwarding agent itself. */
  public ForwardedRequest(
      String method, String target, List<Header> headers, byte[] body, String node, String about) {
    this(method, target, headers, body, node, about, new Caller.Agent(node), null);
  }

  /** Creates a request that any server can answer. */
  public ForwardedRequest(
      String method, String target, List<Header> headers, byte[] body, String node) {
    this(method, target, headers, body, node, "");
  }

  /** Creates a request that only the agent of one node can answer. */
  public static ForwardedRequest about(String about, String target, String node) {
    return new ForwardedRequest("GET", target, List.of(), NOTHING, node, about);
  }

  /** The same request, received from that client agent. */
  public ForwardedRequest from(Credential.Agent agent) {
    return new ForwardedRequest(method, target, headers, body, node, about, caller, agent);
  }

  /** A header of a request or a response. */
  public record Header(String name, String value) {}
}
