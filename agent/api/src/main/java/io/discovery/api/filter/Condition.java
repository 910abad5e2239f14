package io.discovery.api.filter;

import io.discovery.api.json.Property;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A parsed expression, as a tree; evaluated on a record of the API. */
sealed interface Condition {
  boolean holds(Object element);

  /** Both conditions hold. */
  record And(Condition left, Condition right) implements Condition {
    @Override
    public boolean holds(Object element) {
      return left.holds(element) && right.holds(element);
    }
  }

  /** At least one of the conditions holds. */
  record Or(Condition left, Condition right) implements Condition {
    @Override
    public boolean holds(Object element) {
      return left.holds(element) || right.holds(element);
    }
  }

  /** The condition does not hold. */
  record Not(Condition condition) implements Condition {
    @Override
    public boolean holds(Object element) {
      return !condition.holds(element);
    }
  }

  /**
   * Tests the value at a path. On a path through a list, one matching element is enough, also for a
   * negated test: {@code Checks.Status != passing} holds if one check is not passing. A missing
   * value passes only the test for emptiness.
   *
   * @param negated whether the value must fail the test
   */
  record Match(List<String> path, Predicate<Object> test, boolean negated) implements Condition {
    @Override
    public boolean holds(Object element) {
      return holds(element, 0);
    }

    private boolean holds(Object value, int from) {
      if (from == path.size()) {
        return test.test(value) != negated;
      }
      if (value instanceof List<?> list) {
        return list.stream().anyMatch(each -> holds(each, from));
      }
      return holds(member(value, path.get(from)), from + 1);
    }

    /** A missing value is an empty map, as in Consul. Numbers and flags are compared as texts. */
    private static Object member(Object of, String name) {
      Object found = of instanceof Map<?, ?> members ? members.get(name) : null;
      if (of instanceof Record record) {
        for (Property each : Property.of(record.getClass())) {
          found = each.name().equals(name) ? each.valueIn(record) : found;
        }
      }
      return found == null
          ? Map.of()
          : found instanceof Number || found instanceof Boolean ? found.toString() : found;
    }
  }
}
