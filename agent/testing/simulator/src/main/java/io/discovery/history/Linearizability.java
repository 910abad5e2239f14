package io.discovery.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history is linearizable: whether there is an order of the operations, each at an
 * instant between its call and its return, that explains every answer. Linearizability is local
 * (Herlihy and Wing, "Linearizability", TOPLAS 1990, §3.1), so each register is checked by itself.
 * The search is Wing and Gong's ("Testing and Verifying Concurrent Objects", 1993) with Lowe's
 * cache of configurations ("Testing for linearizability", 2017): the same set of executed
 * operations with the same resulting value is not tried twice.
 *
 * <p>Each value is written only once, which reduces the search. If an operation has no answer, but
 * its value was read, it has taken effect, and did so before the read returned. Only unanswered
 * operations whose values were never read are optional. Values that no answer and no act names
 * cannot be distinguished. So optional operations that leave such a value, or none, in the same way
 * are interchangeable and are used in the order of their calls.
 */
public final class Linearizability {
  /** Enough for histories of some thousand operations; limits memory to some hundred MB. */
  public static final int MAX_CONFIGURATIONS = 200_000;

  /** Most operations in a list of the explanation. */
  private static final int MAX_SHOWN = 12;

  private record Configuration(BitSet done, long value) {}

  /**
   * A state of the search.
   *
   * @param candidates operations that may come next
   */
  private record Point(long value, List<Integer> candidates, int[] tried) {}

  /** The longest order found so far. */
  private record Evidence(List<Integer> order, List<Integer> candidates) {}

  /** Replaces every value that no answer and no act names. */
  private static final long UNNAMED = -2;

  /** Operations that must have taken effect, by their calls; then the optional ones, likewise. */
  private final List<Operation> operations;

  /** Their acts, with {@link #UNNAMED} for values that are not named. */
  private final List<Operation.Action> acts;

  /**
   * For each optional operation the interchangeable one before it, which is used first; else -1.
   */
  private final int[] usedAfter;

  private final int complete;
  private final int bound;
  private final BitSet done = new BitSet();
  private final Set<Configuration> seen = new HashSet<>();
  private final Deque<Integer> order = new ArrayDeque<>();
  private int deepest = -1;
  private Evidence evidence = new Evidence(List.of(), List.of());

  private Linearizability(
      List<Operation> operations, List<Operation.Action> acts, int complete, int bound) {
    this.operations = operations;
    this.acts = acts;
    this.complete = complete;
    this.bound = bound;
    usedAfter = new int[operations.size()];
    Map<Operation.Action, Integer> last = new HashMap<>();
    for (int i = 0; i < usedAfter.length; i++) {
      Integer before = i < complete ? null : last.put(acts.get(i), i);
      usedAfter[i] = before == null ? -1 : before;
    }
  }

  /** Checks the operations on one register that was {@link Operation#ABSENT} at first. */
  public static Verdict check(List<Operation> history) {
    return check(history, MAX_CONFIGURATIONS);
  }

  /**
   * The same with another limit.
   *
   * @param bound number of configurations after which the search is stopped
   */
  public static Verdict check(List<Operation> history, int bound) {
    List<Operation> complete = new ArrayList<>();
    List<Operation> open = new ArrayList<>();
    Map<Long, Long> proven = firstProofs(history);
    for (Operation each : history) {
      Long by = each.complete() ? null : proven.get(each.leaves());
      if (by != null) {
        complete.add(new Operation(each.client(), each.act(), each.called(), each.answer(), by));
      } else if (each.complete()) {
        complete.add(each);
      } else if (each.act() instanceof Operation.Action.Write
          || each.act() instanceof Operation.Action.Replace) {
        open.add(each);
      }
    }
    complete.sort(Comparator.comparingLong(Operation::called));
    open.sort(Comparator.comparingLong(Operation::called));
    int count = complete.size();
    complete.addAll(open);
    Set<Long> named = named(history);
    List<Operation.Action> acts = complete.stream().map(each -> plain(each.act(), named)).toList();
    return new Linearizability(complete, acts, count, bound).search();
  }

  /** Values that a client has read or expects. */
  private static Set<Long> named(List<Operation> history) {
    Set<Long> named = new HashSet<>();
    named.add(Operation.ABSENT);
    for (Operation each : history) {
      named.add(each.proves());
      if (each.act() instanceof Operation.Action.Replace r) {
        named.add(r.expected());
      }
    }
    return named;
  }

  private static Operation.Action plain(Operation.Action act, Set<Long> named) {
    return switch (act) {
      case Operation.Action.Read r -> r;
      case Operation.Action.Write w ->
          named.contains(w.value()) ? w : new Operation.Action.Write(UNNAMED);
      case Operation.Action.Replace r ->
          named.contains(r.value()) ? r : new Operation.Action.Replace(r.expected(), UNNAMED);
    };
  }

  /** For each value, the first return of an operation that proves that it was present. */
  private static Map<Long, Long> firstProofs(List<Operation> history) {
    Map<Long, Long> first = new HashMap<>();
    for (Operation each : history) {
      if (each.proves() != Operation.ABSENT) {
        first.merge(each.proves(), each.returned(), Math::min);
      }
    }
    return first;
  }

  private Verdict search() {
    Deque<Point> points = new ArrayDeque<>();
    points.push(point(Operation.ABSENT));
    while (done.nextClearBit(0) < complete) {
      Point at = points.element();
      Integer next = next(at);
      if (next == null) {
        if (order.size() > deepest) {
          deepest = order.size();
          evidence = new Evidence(List.copyOf(order), at.candidates());
        }
        points.pop();
        if (points.isEmpty()) {
          return new Verdict.NotLinearizable(explain());
        }
        done.clear(order.removeLast());
        continue;
      }
      done.set(next);
      long value = after(at.value(), next);
      if (seen.add(new Configuration((BitSet) done.clone(), value))) {
        if (seen.size() > bound) {
          return new Verdict.Undecided(seen.size());
        }
        order.addLast(next);
        points.push(point(value));
      } else {
        done.clear(next);
      }
    }
    return new Verdict.Linearizable();
  }

  /** The next candidate whose answer is possible. */
  private @Nullable Integer next(Point at) {
    while (at.tried()[0] < at.candidates().size()) {
      int candidate = at.candidates().get(at.tried()[0]++);
      long value = after(at.value(), candidate);
      // An optional operation that changes nothing explains nothing.
      if (value != Register.IMPOSSIBLE && (candidate < complete || value != at.value())) {
        return candidate;
      }
    }
    return null;
  }

  private long after(long before, int operation) {
    return Register.after(before, acts.get(operation), operations.get(operation).answer());
  }

  /** Operations that were called before any remaining one returned; optional ones come last. */
  private Point point(long value) {
    long firstReturn = Operation.NEVER;
    List<Integer> candidates = new ArrayList<>();
    for (int i = done.nextClearBit(0); i < complete; i = done.nextClearBit(i + 1)) {
      if (operations.get(i).called() > firstReturn) {
        break;
      }
      firstReturn = Math.min(firstReturn, operations.get(i).returned());
    }
    for (int i = done.nextClearBit(0); i < operations.size(); i = done.nextClearBit(i + 1)) {
      if (operations.get(i).called() <= firstReturn) {
        if (usedAfter[i] < 0 || done.get(usedAfter[i])) {
          candidates.add(i);
        }
      } else if (i < complete) {
        i = complete - 1;
      }
    }
    return new Point(value, candidates, new int[1]);
  }

  private String explain() {
    StringBuilder text = new StringBuilder();
    List<Integer> explained = evidence.order();
    text.append("%d of %d operations explained, the last:".formatted(deepest, complete));
    long value = Operation.ABSENT;
    for (int i : explained) {
      value = Register.after(value, operations.get(i).act(), operations.get(i).answer());
    }
    int from = Math.max(0, explained.size() - MAX_SHOWN);
    explained
        .subList(from, explained.size())
        .forEach(i -> text.append("\n    ").append(operations.get(i)));
    text.append("\n  the value is %d then; none of these can come next:".formatted(value));
    evidence.candidates().stream()
        .limit(MAX_SHOWN)
        .forEach(i -> text.append("\n    ").append(operations.get(i)));
    return text.toString();
  }
}
