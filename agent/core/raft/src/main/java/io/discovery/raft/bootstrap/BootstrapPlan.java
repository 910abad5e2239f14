package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A proposal to form a cluster of certain servers. Each of them accepts or refuses it, once.
 *
 * @param proposer one of the members; has accepted the plan before any other server learns of it
 * @param number of the proposer's plans, from 1 on; together with the proposer it identifies the
 *     plan
 * @param cluster id of the cluster if it is formed; no other plan has it
 * @param members the voters, in the order of their ids, each with its own address
 */
public record BootstrapPlan(UUID proposer, long number, UUID cluster, List<Member> members) {
  public BootstrapPlan {
    members = members.stream().sorted(Comparator.comparing(Member::id)).toList();
    check(!members.isEmpty() && members.size() <= Configuration.MAX_VOTERS, "1 to 9 members");
    check(distinct(members.stream().map(Member::id).toList()), "each member once");
    check(distinct(members.stream().map(Member::address).toList()), "each address once");
    check(
        members.stream().allMatch(each -> each.suffrage() == Member.Suffrage.VOTER),
        "members that vote");
    check(members.stream().allMatch(each -> isAddress(each.address())), "addresses of 1 to 300");
    check(find(proposer, members) != null, "its proposer among its members");
    check(number > 0, "a number from 1 on");
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("a plan has " + what);
    }
  }

  private static boolean distinct(List<?> things) {
    return things.stream().distinct().count() == things.size();
  }

  static boolean isAddress(String address) {
    int bytes = address.getBytes(StandardCharsets.UTF_8).length;
    return bytes > 0 && bytes <= Member.MAX_ADDRESS_BYTES;
  }

  private static @Nullable Member find(UUID id, List<Member> among) {
    for (Member each : among) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    return null;
  }

  /** The member with the id; null if there is none. */
  public @Nullable Member find(UUID id) {
    return find(id, members);
  }

  /** Whether the server is a member. */
  public boolean names(UUID id) {
    return find(id) != null;
  }

  /** Whether this is a later plan of the same proposer, which has then withdrawn the other one. */
  boolean supersedes(BootstrapPlan other) {
    return proposer.equals(other.proposer) && number > other.number;
  }

  /** The first configuration of the cluster. */
  public Configuration configuration() {
    return new Configuration(members, 0);
  }
}
