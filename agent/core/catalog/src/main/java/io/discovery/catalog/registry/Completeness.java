package io.discovery.catalog.registry;

/** Whether a name that a registry lacks does not exist. */
public enum Completeness {
  COMPLETE,
  /** It counts as complete, but an agent may yet show that the servers have lost their data. */
  PRESUMED,
  /** The name may belong to an agent that has not registered yet. */
  INCOMPLETE
}
