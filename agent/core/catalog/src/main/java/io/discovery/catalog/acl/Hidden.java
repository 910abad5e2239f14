package io.discovery.catalog.acl;

/**
 * Whether permissions leave nothing of a topic. That follows from the permissions alone, so it says
 * nothing about what exists. The ordinals are sent to other agents.
 */
public enum Hidden {
  /** The reader may see the topic, or a part of it. */
  NO(0),
  /** The reader may see other names, but not this one. */
  NAME(1),
  /** The reader may see no name of this kind. */
  ALL_NAMES(2);

  private final int number;

  Hidden(int number) {
    this.number = number;
  }

  /** Stands for this value between agents. */
  public int number() {
    return number;
  }
}
