package io.discovery.api.filter;

import io.discovery.api.json.Json;
import io.discovery.api.json.Property;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
   * negated test: {@code Checks.Status != passing} holds if one check is not passing. A missing key
   * of a map passes only the test for emptiness.
   *
   * @param elements the type at which the path begins
   * @param negated whether the value must fail the test
   */
  record Match(
      Field elements, List<String> path, Operator operator, Predicate<Object> test, boolean negated)
      implements Condition {
    @Override
    public boolean holds(Object element) {
      return holds(element, elements, 0);
    }

    private boolean holds(Object value, Field type, int from) {
      if (from == path.size()) {
        return test.test(value) != negated;
      }
      if (type instanceof Field.Many many) {
        return ((List<?>) value).stream().anyMatch(each -> holds(each, many.each(), from));
      }
      Object found = member(value, path.get(from));
      if (found == null && type instanceof Field.Keys) {
        return (operator == Operator.EMPTY) != negated;
      }
      Field child = Objects.requireNonNull(type.child(path.get(from)));
      return holds(found == null ? child.zero() : found, child, from + 1);
    }

    /** Numbers and flags are compared as texts. */
    private static @Nullable Object member(Object of, String name) {
      Object found = of instanceof Map<?, ?> members ? members.get(name) : null;
      if (of instanceof Record record) {
        for (Property each : Property.of(record.getClass())) {
          found = each.name().equals(name) ? each.valueIn(record) : found;
        }
      }
      if (found instanceof Json.Raw definition) {
        return ConsulFields.definition(definition);
      }
      return found instanceof Number || found instanceof Boolean ? found.toString() : found;
    }
  }
}
