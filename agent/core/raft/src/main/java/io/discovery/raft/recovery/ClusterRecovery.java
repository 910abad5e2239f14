package io.discovery.raft.recovery;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.util.List;
import java.util.UUID;

/**
 * Decides from which surviving log a cluster is recovered. A pure function of the surviving
 * servers.
 *
 * @param best the server whose log is used
 * @param term of the snapshot with which the new log begins; above all known terms
 * @param index of that snapshot; above all indexes that were ever issued
 * @param missing voters whose log is missing, or may lack entries that they acknowledged
 * @param lossless whether every acknowledged entry is present, even if voters are missing
 */
public record ClusterRecovery(
    SurvivingServer best, long term, long index, List<Member> missing, boolean lossless) {
  /**
   * Indexes that are skipped. The lost servers may have issued some after the last known one: this
   * is as many as ten thousand writes a second produce in a day. After millions of recoveries an
   * index is still a number that JavaScript represents exactly.
   */
  public static final long SKIPPED = 1_000_000_000;

  public ClusterRecovery {
    missing = List.copyOf(missing);
  }

  /**
   * Chooses the log.
   *
   * @param found at least one server, all of one cluster; several of the same server are copies of
   *     different age
   * @throws IllegalArgumentException if they are of several clusters; the message names them
   */
  public static ClusterRecovery of(List<SurvivingServer> found) {
    SurvivingServer best = found.getFirst();
    long term = 0;
    long index = 0;
    for (SurvivingServer each : found) {
      if (!each.cluster().equals(best.cluster())) {
        throw new IllegalArgumentException(
            ("%s belongs to cluster %s, but %s belongs to cluster %s; only servers of"
                    + " one cluster can be compared")
                .formatted(best.place(), best.cluster(), each.place(), each.cluster()));
      }
      best = each.isBetterThan(best) ? each : best;
      term = Math.max(term, each.term());
      index = Math.max(index, each.lastIndex());
    }
    List<Member> voters =
        best.members().members().stream()
            .filter(each -> each.suffrage() == Member.Suffrage.VOTER)
            .toList();
    List<Member> missing = voters.stream().filter(each -> !isComplete(each.id(), found)).toList();
    boolean lossless = missing.size() < voters.size() - voters.size() / 2;
    return new ClusterRecovery(best, term + 1, index + SKIPPED, missing, lossless);
  }

  private static boolean isComplete(UUID server, List<SurvivingServer> found) {
    return found.stream().anyMatch(each -> each.whole() && each.server().equals(server));
  }

  /** The configuration of the recovered cluster: one server. */
  public Configuration configuration(UUID server, String address) {
    return new Configuration(
        List.of(new Member(server, address, Member.Suffrage.VOTER)), best.members().featureLevel());
  }
}
