package io.discovery.serf;

import java.util.List;
import java.util.SortedMap;

/**
 * Result of a key request.
 *
 * @param members number of members, this one included
 * @param answered number of members that answered
 * @param failed number of answers that report a failure
 * @param messages messages in the answers, by member
 * @param keys number of members that have each key
 * @param held keys of each member, by its name
 * @param primaries number of members that encrypt with each key
 * @param unresponsive members that did not answer
 */
public record KeyReport(
    int members,
    int answered,
    int failed,
    SortedMap<String, String> messages,
    SortedMap<String, Integer> keys,
    SortedMap<String, List<String>> held,
    SortedMap<String, Integer> primaries,
    List<String> unresponsive) {
  /** Returns the failure in the words of Serf, or an empty text if there is none. */
  public String error() {
    if (failed > 0) {
      return failed + "/" + members + " nodes reported failure";
    }
    return answered == members ? "" : answered + "/" + members + " nodes reported success";
  }
}
