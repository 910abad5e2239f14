package io.discovery.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Request;
import java.util.concurrent.TimeUnit;

/**
 * A call from one agent to another.
 *
 * @param method one of {@link Method}
 * @param token secrets of ACL tokens, one on each line, or empty
 * @param timeoutMillis how long the caller waits for the reply, ms
 */
public record Call(Method method, String token, int timeoutMillis, byte[] body) {
  /** Without the secrets. */
  @Override
  public String toString() {
    return "Call " + method;
  }

  Frame frame(long id, String datacenter) {
    return Frame.newBuilder()
        .setRequest(
            Request.newBuilder()
                .setId(id)
                .setMethod(method.code)
                .setDatacenter(datacenter)
                .setToken(token)
                .setTimeoutMillis(timeoutMillis)
                .setBody(UnsafeByteOperations.unsafeWrap(body)))
        .build();
  }

  /**
   * Decodes a call.
   *
   * @throws IllegalArgumentException if this version does not support the method
   */
  static Call of(Request request) {
    return new Call(
        Method.of(request.getMethod()),
        request.getToken(),
        request.getTimeoutMillis(),
        request.getBody().toByteArray());
  }

  /** The methods. */
  public enum Method {
    /** Servers without a cluster exchange their bootstrap status. */
    BOOTSTRAP_STATUS(1, "greet"),
    /** A server without a cluster asks to join this one. */
    JOIN(2, "join"),
    /** Submits a command to the leader's log. */
    SUBMIT(3, "submit"),
    /** Changes the members or the leader. */
    OPERATE(4, "operate"),
    /** Renews a session. Only the leader counts the time of sessions. */
    RENEW(5, "renew"),
    /** Forwards an HTTP request that an agent cannot answer itself. */
    FORWARD_HTTP(6, "ask"),
    /** Requests the next part of a response that is too long for one message. */
    NEXT_PART(7, "rest"),
    // The code 8 was used up to 0.2.0.
    /** Requests the state of a server and the addresses of all servers. */
    SERVER_STATE(9, "standing"),
    /** Requests the permissions of a token, of a certificate, or of the calling agent. */
    AUTHORIZE(10, "authorize"),
    /** Proves the caller's identity before it joins by gossip. The reply may contain the keys. */
    INTRODUCE(11, "introduce"),
    /** Requests the gossip keys as soon as they differ from the version in the body. */
    GOSSIP_KEYS(12, "gossip_keys"),
    /** Requests the changes of the topics that the caller follows in another datacenter. */
    POLL(13, "poll"),
    /** Asks a server of another datacenter for the servers that it knows. */
    ANNOUNCE(14, "announce"),
    /** Tells another server of the cluster to join or to forget a datacenter. */
    CHANGE_DATACENTERS(15, "change_datacenters"),
    /** Requests the content of a topic of this datacenter as soon as it has changed. */
    POLL_LOCAL(16, "follow"),
    /** Asks another server which client agents have called it lately. */
    HEARD_AGENTS(17, "heard_agents"),
    /** Submits a command of a server that has no leader, through one that has. */
    RELAY(18, "relay");

    final int code;

    /** Value of the label {@code method} in metrics; dashboards depend on it. */
    final String label;

    Method(int code, String label) {
      this.code = code;
      this.label = label;
    }

    static Method of(int code) {
      for (Method each : values()) {
        if (each.code == code) {
          return each;
        }
      }
      throw new RefusedCall(RefusalCode.UNKNOWN_METHOD, "unknown method " + code);
    }
  }

  /** Whether it may change something. A blocking query is known by its timeout of minutes. */
  boolean mayWrite() {
    return switch (method) {
      case SUBMIT, RELAY, OPERATE -> true;
      case FORWARD_HTTP -> timeoutMillis <= TimeUnit.MINUTES.toMillis(1);
      default -> false;
    };
  }
}
