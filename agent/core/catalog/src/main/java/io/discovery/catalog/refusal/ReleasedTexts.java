package io.discovery.catalog.refusal;

/**
 * The adapter for the versions up to 0.4.0, which send and store some facts only as English text.
 * They also look for the public constants in what this version writes, so these never change.
 */
public final class ReleasedTexts {
  /** Begins every denial. These are also Consul's words. */
  public static final String DENIED = "Permission denied";

  /** Part of the denial of a reserved name. */
  public static final String RESERVED = " is reserved by the policy ";

  /** Precedes the number of an unknown method. */
  public static final String UNKNOWN_METHOD = "unknown method ";

  /** Precedes the level that a refused write needs. */
  public static final String NEEDS_LEVEL = "needs feature level ";

  /** Begins the refusal of a template's sources that the server cannot decode. */
  public static final String UNKNOWN_SOURCES = "Invalid request";

  /** Begins the refusal of a server on a copied data directory. */
  public static final String DUPLICATE_SERVER_ID = "duplicate node id";

  /** The output of {@code serfHealth} for an agent that stays although gossip has given it up. */
  public static final String WITHOUT_GOSSIP =
      "Agent reaches the servers, but gossip does not reach it";

  private ReleasedTexts() {}

  static RefusalCode codeOf(String message) {
    if (message.startsWith(DENIED)) {
      return message.contains(RESERVED) ? RefusalCode.NAME_RESERVED : RefusalCode.PERMISSION_DENIED;
    }
    // The second is the wording of 0.1.0.
    if (message.startsWith(UNKNOWN_METHOD) || message.startsWith("a call of " + UNKNOWN_METHOD)) {
      return RefusalCode.UNKNOWN_METHOD;
    }
    if (message.startsWith(DUPLICATE_SERVER_ID)) {
      return RefusalCode.DUPLICATE_SERVER_ID;
    }
    return message.startsWith(UNKNOWN_SOURCES) || message.contains(NEEDS_LEVEL)
        ? RefusalCode.UNSUPPORTED
        : RefusalCode.OTHER;
  }

  /** Whether a leader of 0.4.0 has kept the agent with this output of {@code serfHealth}. */
  public static boolean isWithoutGossip(String output) {
    return output.equals(WITHOUT_GOSSIP);
  }

  /** Whether 0.1.0 has taken the first byte from another datacenter for a part of a length. */
  public static boolean lacksDatacenters(String refusal) {
    return refusal.startsWith("a frame has the length");
  }

  /** Whether a version before 0.4.0 has taken a step of a restore for a damaged archive. */
  public static boolean lacksRestoreSteps(String refusal) {
    return refusal.startsWith("failed to ");
  }
}
