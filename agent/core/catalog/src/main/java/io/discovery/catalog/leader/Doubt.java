package io.discovery.catalog.leader;

import java.util.List;
import java.util.Map;

/** Why the catalog may lack the health of a running machine. The most specific cause is first. */
public enum Doubt {
  /** The servers keep refusing a write that would make its health worse. */
  OUTDATED,
  /** Its connections keep stalling, so only small messages may arrive. */
  STALLING,
  /** Its agent calls no server. */
  SILENT,
  /** The servers keep refusing its updates, but these show no worse health than the catalog. */
  REFUSED;

  /** Returns the machines with this doubt, in the order of the map. */
  public List<String> among(Map<String, Doubt> doubts) {
    return doubts.keySet().stream().filter(each -> doubts.get(each) == this).toList();
  }
}
