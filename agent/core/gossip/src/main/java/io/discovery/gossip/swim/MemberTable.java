package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.invariant.Invariant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The members that this one knows, itself included. Each has an index, which stays the same until
 * the member is removed.
 *
 * <p>A member takes few bytes: its data is the message that contained it, which may be shared, and
 * the rest is in parallel arrays. So a simulation can run ten thousand members that each know ten
 * thousand.
 */
public final class MemberTable {
  /** Limit of members: several times as many as the largest known pool has. */
  public static final int MAX_MEMBERS = 1 << 16;

  /**
   * Limit of members that have never answered this one. Pools of any known size stay below it, so
   * their members are added without a probe; beyond it, invented members leave room for real ones.
   */
  static final int MAX_UNVERIFIED = MAX_MEMBERS / 4;

  /** Up to this number, members that have never answered are treated like all others. */
  private static final int FEW_UNVERIFIED = 8;

  private static final int FIRST_SIZE = 16;

  /** Odd, with half of its bits set, so that each character changes all bits of the hash. */
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /** Random attempts before the table is scanned. */
  private static final int RANDOM_ATTEMPTS = 32;

  private @Nullable Alive[] facts = new Alive[FIRST_SIZE];
  private int[] incarnations = new int[FIRST_SIZE];
  private Condition[] conditions = new Condition[FIRST_SIZE];

  /** Indexes by name, plus one, in a hash table with open addressing; 0 is empty. */
  private int[] index = new int[2 * FIRST_SIZE];

  /** When each dead member died or left. */
  private final Map<Integer, Long> goneSince = new HashMap<>();

  /** Members that have answered this one, and this member itself. */
  private final BitSet answered = new BitSet();

  private final long secret;
  private int places;
  private int known;

  /** Index of this member itself. */
  public static final int SELF = 0;

  /**
   * @param secret seed of the hash function. Without it an attacker could choose names with the
   *     same hash, which would slow down every member that receives them.
   */
  MemberTable(Alive self, long secret) {
    this.secret = secret;
    setAnswered(add(self));
  }

  /** Returns the index of a member, or a negative number if there is none of that name. */
  public int find(String name) {
    int mask = index.length - 1;
    for (int at = slot(name, mask); index[at] != 0; at = (at + 1) & mask) {
      int member = index[at] - 1;
      if (facts(member).node().equals(name)) {
        return member;
      }
    }
    return -1;
  }

  /** Returns the upper bound of the indexes; some below it may be free. */
  public int places() {
    return places;
  }

  /** Whether there is a member at that index. */
  public boolean isTaken(int member) {
    return facts[member] != null;
  }

  /** Returns the latest claim that the member itself has published. */
  public Alive facts(int member) {
    Alive known = facts[member];
    if (known == null) {
      throw new IllegalStateException("invariant broken: an unknown member was looked up");
    }
    return known;
  }

  /** Returns the newest incarnation in any claim about the member. */
  public long incarnation(int member) {
    return Integer.toUnsignedLong(incarnations[member]);
  }

  /** Returns the condition of a member. */
  public Condition condition(int member) {
    return conditions[member];
  }

  /** Whether a member is alive, suspected or not. */
  public boolean isLive(int member) {
    Condition condition = conditions[member];
    return condition == Condition.ALIVE || condition == Condition.SUSPECT;
  }

  /** Returns when a dead member died or left, by {@link Swim#now}. */
  public long goneSince(int member) {
    return goneSince.getOrDefault(member, 0L);
  }

  /** Returns a copy of the indexes of dead members that are not removed, in no particular order. */
  public int[] gone() {
    return goneSince.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
  }

  /** Returns the number of dead members that are not removed. */
  public int goneCount() {
    return goneSince.size();
  }

  /** Returns the number of live members, this one included. */
  public int live() {
    return known - goneSince.size();
  }

  /** Returns the number of members in the table, this one included. */
  public int known() {
    return known;
  }

  /** Whether a member has ever answered this one. Then it exists, whatever other members claim. */
  boolean hasAnswered(int member) {
    return answered.get(member);
  }

  void setAnswered(int member) {
    answered.set(member);
  }

  /**
   * Whether the limit of unverified members is reached, so that a further member must answer first.
   */
  boolean hasManyUnverified() {
    return known >= MAX_UNVERIFIED && known - answered.cardinality() >= MAX_UNVERIFIED;
  }

  /**
   * Whether so many members have never answered that they may be invented. Then they must not take
   * all probes and gossip from the verified ones.
   */
  boolean isCrowded() {
    int verified = answered.cardinality();
    return verified > 1 && known - verified > Math.max(verified, FEW_UNVERIFIED);
  }

  /**
   * Removes unverified members beyond the number of verified ones.
   *
   * @param members in random order
   * @return the number of members that remain, in the same order
   */
  int limitUnverified(int[] members, int count) {
    int verified = 0;
    for (int i = 0; i < count; i++) {
      verified += hasAnswered(members[i]) ? 1 : 0;
    }
    int capacity = Math.max(verified, FEW_UNVERIFIED);
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (hasAnswered(members[i]) || capacity-- > 0) {
        members[kept++] = members[i];
      }
    }
    return kept;
  }

  boolean isFull() {
    return known >= MAX_MEMBERS;
  }

  int add(Alive member) {
    int place = firstFree();
    facts[place] = member;
    incarnations[place] = (int) member.incarnation();
    conditions[place] = Condition.ALIVE;
    known++;
    if (known * 4 > index.length * 3) {
      index = new int[2 * index.length];
      for (int each = 0; each < places; each++) {
        if (facts[each] != null) {
          enter(each);
        }
      }
    } else {
      enter(place);
    }
    return place;
  }

  void renew(int member, Alive facts, long incarnation) {
    this.facts[member] = facts;
    incarnations[member] = (int) incarnation;
  }

  void setCondition(int member, Condition condition, long incarnation, long now) {
    incarnations[member] = (int) incarnation;
    conditions[member] = condition;
    if (isLive(member)) {
      goneSince.remove(member);
    } else {
      goneSince.put(member, now);
    }
  }

  void clear(int member) {
    conditions[member] = Condition.ALIVE;
    goneSince.remove(member);
  }

  void remove(int member) {
    Invariant.check(member != SELF, "a member knows itself");
    int mask = index.length - 1;
    int free = slot(facts(member).node(), mask);
    while (index[free] != member + 1) {
      free = (free + 1) & mask;
    }
    // Moves up the entries that were displaced by the removed one; otherwise they would not be
    // found any more.
    for (int at = (free + 1) & mask; index[at] != 0; at = (at + 1) & mask) {
      int preferred = slot(facts(index[at] - 1).node(), mask);
      if (((at - preferred) & mask) >= ((at - free) & mask)) {
        index[free] = index[at];
        free = at;
      }
    }
    index[free] = 0;
    facts[member] = null;
    conditions[member] = Condition.ALIVE;
    goneSince.remove(member);
    answered.clear(member);
    known--;
  }

  /**
   * Picks up to that number of random members that match. If many are unverified, half of the
   * result is verified.
   */
  int[] pick(int wanted, IntPredicate fits, SplittableRandom random) {
    int[] picked = new int[wanted];
    int count =
        isCrowded() ? pickAnswered(picked, (wanted + random.nextInt(2)) / 2, fits, random) : 0;
    for (int attempts = 0; attempts < RANDOM_ATTEMPTS && count < wanted; attempts++) {
      int member = random.nextInt(places);
      if (isCandidate(member, picked, count) && fits.test(member)) {
        picked[count++] = member;
      }
    }
    int from = random.nextInt(places);
    for (int i = 0; i < places && count < wanted; i++) {
      int member = (from + i) % places;
      if (isCandidate(member, picked, count) && fits.test(member)) {
        picked[count++] = member;
      }
    }
    return count == wanted ? picked : Arrays.copyOf(picked, count);
  }

  private int pickAnswered(int[] picked, int wanted, IntPredicate fits, SplittableRandom random) {
    int[] fitting = answered.stream().filter(each -> each != SELF && fits.test(each)).toArray();
    int count = Math.min(wanted, fitting.length);
    for (int i = 0; i < count; i++) {
      int other = i + random.nextInt(fitting.length - i);
      picked[i] = fitting[other];
      fitting[other] = fitting[i];
    }
    return count;
  }

  private boolean isCandidate(int member, int[] picked, int count) {
    if (member == SELF || facts[member] == null) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (picked[i] == member) {
        return false;
      }
    }
    return true;
  }

  private int firstFree() {
    if (known < places) {
      for (int place = 0; place < places; place++) {
        if (facts[place] == null) {
          return place;
        }
      }
    }
    if (places == facts.length) {
      int size = places + places / 2;
      facts = Arrays.copyOf(facts, size);
      incarnations = Arrays.copyOf(incarnations, size);
      conditions = Arrays.copyOf(conditions, size);
    }
    return places++;
  }

  private void enter(int member) {
    int mask = index.length - 1;
    int at = slot(facts(member).node(), mask);
    while (index[at] != 0) {
      at = (at + 1) & mask;
    }
    index[at] = member + 1;
  }

  private int slot(String name, int mask) {
    long hash = secret;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * MULTIPLIER;
      hash ^= hash >>> 32;
    }
    return (int) hash & mask;
  }
}
