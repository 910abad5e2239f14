package io.discovery.acceptance.faults;

/** The faults that tests inject. Some affect the leader, where they have the largest effect. */
enum Fault {
  MAJORITY_AND_MINORITY,
  HALVES_THAT_SHARE_ONE,
  ISOLATED,
  INBOUND_DROPPED,
  OUTBOUND_DROPPED,
  LOSSES,
  PAUSED,
  KILLED,
  ALL_KILLED,
  FULL_DISK;

  /** Percentage of lost packets between servers. */
  private static final int LOST = 20;

  /**
   * Injects the fault in addition to active faults; {@link Cluster#heal} ends it.
   *
   * @param leader slot of the current leader, or of the last leader before the faults
   */
  void inject(Cluster cluster, int leader) {
    switch (this) {
      case MAJORITY_AND_MINORITY -> cluster.halve();
      case HALVES_THAT_SHARE_ONE -> cluster.bridge();
      case ISOLATED -> cluster.isolate(leader);
      case INBOUND_DROPPED -> cluster.dropInbound(leader);
      case OUTBOUND_DROPPED -> cluster.dropOutbound(leader);
      case LOSSES -> cluster.lose(LOST);
      case PAUSED -> cluster.pause(leader);
      case KILLED -> cluster.kill(leader);
      case ALL_KILLED -> cluster.killAll();
      case FULL_DISK -> cluster.fillDisk(leader);
    }
  }
}
