package io.discovery.acl;

import java.util.List;

/** Something that servers resolve to an {@link Identity}. */
public sealed interface Credential {
  /** The secret of an ACL token. */
  record Token(String secret) implements Credential {
    @Override
    public String toString() {
      return "Token";
    }
  }

  /** A certificate. */
  record Certificate(Caller.Certificate holder) implements Credential {}

  /**
   * A client agent.
   *
   * @param caller what its connection proves
   * @param node the name that it gives
   * @param id the node id that it gives
   * @param tokens secrets of its own tokens
   */
  record Agent(Caller caller, String node, String id, List<String> tokens) implements Credential {
    public Agent {
      tokens = List.copyOf(tokens);
    }

    public Agent(Caller caller, String node, List<String> tokens) {
      this(caller, node, "", tokens);
    }

    @Override
    public String toString() {
      return caller.toString();
    }
  }
}
