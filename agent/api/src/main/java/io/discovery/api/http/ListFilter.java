package io.discovery.api.http;

import io.discovery.api.filter.Filter;
import io.discovery.api.filter.FilterException;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Selects the elements of a list that match {@code ?filter=}. Used for one request. */
public final class ListFilter implements Predicate<Record> {
  /** Selects all elements. */
  static final Predicate<Record> NONE = _ -> true;

  /** Longest time for which filtering may occupy the event loop. */
  private static final long BUDGET_NANOS = 2_000_000_000L;

  /** Consul's wording, by which its tools recognize an invalid filter. */
  private static final String UNREADABLE = "Failed to create boolean expression evaluator: ";

  private final Filter filter;
  private final LongSupplier nanos;

  /** Time spent on earlier elements, ns. The pauses of a slow client do not count. */
  private long spent;

  /** When the test of the current element has begun. */
  private long begin;

  /**
   * @param nanos clock, nanoseconds since any moment
   */
  ListFilter(String expression, Class<? extends Record> elements, LongSupplier nanos) {
    this.nanos = nanos;
    try {
      filter = Filter.of(expression, elements, this::spend);
    } catch (FilterException e) {
      throw HttpProblem.bad(UNREADABLE + e.getMessage());
    }
  }

  /** The filter of a request for that route. */
  static Predicate<Record> of(Query query, Route row) {
    String expression = query.text("filter");
    if (expression.isEmpty()) {
      return NONE;
    }
    if (row.elements() == null) {
      // Without the filter, the answer would have elements that the client has excluded.
      throw HttpProblem.bad(
          "?filter= is not available on this endpoint: omit it, and filter the answer yourself");
    }
    return new ListFilter(expression, row.elements(), System::nanoTime);
  }

  /** The filter with that expression, which may be empty. */
  public static Predicate<Record> of(String expression, Class<? extends Record> elements) {
    return expression.isEmpty() ? NONE : new ListFilter(expression, elements, System::nanoTime);
  }

  /** The members of an element on which the filter of a request depends. */
  public static Set<String> fields(Query query, Class<? extends Record> elements) {
    String expression = query.text("filter");
    return expression.isEmpty()
        ? Set.of()
        : new ListFilter(expression, elements, System::nanoTime).filter.fields();
  }

  @Override
  public boolean test(Record element) {
    begin = nanos.getAsLong();
    boolean matches = filter.matches(element);
    spent += nanos.getAsLong() - begin;
    return matches;
  }

  /** Refuses the request once the budget is spent. */
  private void spend() {
    if (spent + nanos.getAsLong() - begin > BUDGET_NANOS) {
      throw HttpProblem.bad(
          "?filter= takes too long: simplify the regular expression, or request a shorter list");
    }
  }
}
