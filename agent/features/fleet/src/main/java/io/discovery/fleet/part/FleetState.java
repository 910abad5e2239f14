package io.discovery.fleet.part;

import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FoldedNames;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The reports of all machines. Only servers have them.
 *
 * @param machines by folded name of the node
 * @param bytes their approximate memory
 */
public record FleetState(PSortedMap<String, MachineRecord> machines, long bytes)
    implements Part.State {
  public static final FleetState EMPTY = new FleetState(TreePMap.empty(), 0);

  /** The record of a machine; an empty one if it has reported nothing. */
  public MachineRecord of(String node) {
    return machines.getOrDefault(FoldedNames.fold(node), MachineRecord.NONE);
  }

  FleetState with(String folded, MachineRecord record) {
    FleetState rest = without(folded);
    return new FleetState(rest.machines.plus(folded, record), rest.bytes + record.bytes());
  }

  FleetState without(String folded) {
    MachineRecord old = machines.get(folded);
    return old == null ? this : new FleetState(machines.minus(folded), bytes - old.bytes());
  }

  /** The state in a snapshot. */
  public static FleetState in(Snapshot snapshot) {
    return snapshot.parts().find(FleetState.class, EMPTY);
  }
}
