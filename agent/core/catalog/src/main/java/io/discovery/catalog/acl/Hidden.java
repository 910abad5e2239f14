package io.discovery.catalog.acl;

/**
 * Whether permissions leave nothing of a topic. That follows from the permissions alone, so it says
 * nothing about what exists. The ordinals are sent to other agents.
 */
public enum Hidden {
  /** The reader may see the topic, or a part of it. */
  NO,
  /** The reader may see other names, but not this one. */
  NAME,
  /** The reader may see no name of this kind. */
  ALL_NAMES
}
