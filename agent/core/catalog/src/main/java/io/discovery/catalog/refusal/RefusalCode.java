package io.discovery.catalog.refusal;

import org.jspecify.annotations.Nullable;

/**
 * The cause of a refusal, where a caller must tell it from others with the same status. It is sent
 * beside the message, over RPC and HTTP. A label never changes.
 */
public enum RefusalCode {
  /** No caller distinguishes the cause, or only a newer version knows it. */
  OTHER("other"),
  /** The caller lacks a permission. */
  PERMISSION_DENIED("permission-denied"),
  /** A policy reserves the service for other machines or addresses. */
  NAME_RESERVED("name-reserved"),
  /** The other agent's version lacks the method of an RPC. */
  UNKNOWN_METHOD("unknown-method"),
  /** The request needs a newer version on a server. */
  UNSUPPORTED("unsupported"),
  /** Another running server has the id of the one that asks to join. */
  DUPLICATE_SERVER_ID("duplicate-server-id"),
  /** A client agent does not know the token, and reaches no server that does. */
  TOKEN_UNCHECKED("token-unchecked"),
  /** The server is stopping, and has not handled the RPC. */
  STOPPING("stopping");

  /** The header of an HTTP response with the label. */
  public static final String HEADER = "X-Discovery-Refusal";

  private final String label;

  RefusalCode(String label) {
    this.label = label;
  }

  /** The name on the wire. */
  public String label() {
    return label;
  }

  /** Whether access control has refused the request. */
  public boolean isDenial() {
    return this == PERMISSION_DENIED || this == NAME_RESERVED;
  }

  /**
   * Returns the code of another agent's refusal.
   *
   * @param label null or empty if that agent has sent none
   */
  public static RefusalCode received(@Nullable String label) {
    for (RefusalCode each : values()) {
      if (each.label.equals(label)) {
        return each;
      }
    }
    return OTHER;
  }
}
