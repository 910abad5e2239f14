package io.discovery.api;

import io.discovery.api.filter.Filter;
import io.discovery.api.filter.FilterException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes the elements of a list that match {@code ?filter=}. */
final class ListFilter {
  /** Writes all elements. */
  static final ListFilter NONE = new ListFilter(null);

  /** Consul's wording, by which its tools recognize an invalid filter. */
  private static final String UNREADABLE = "Failed to create boolean expression evaluator: ";

  private final @Nullable Filter filter;

  private ListFilter(@Nullable Filter filter) {
    this.filter = filter;
  }

  /**
   * The filter of a request.
   *
   * @param elements element type of the answered list; null if it cannot be filtered
   */
  static ListFilter of(Query query, @Nullable FilterFields elements) {
    String expression = query.text("filter");
    if (expression.isEmpty()) {
      return NONE;
    }
    if (elements == null) {
      // Without the filter, the answer would have elements that the client has excluded.
      throw HttpProblem.bad(
          "?filter= is not available here: omit it, and filter the answer yourself");
    }
    return of(expression, elements, new EventLoopBudget(System::nanoTime));
  }

  static ListFilter of(String expression, FilterFields elements, EventLoopBudget budget) {
    try {
      return new ListFilter(Filter.of(expression, elements.field(), budget));
    } catch (FilterException e) {
      throw HttpProblem.bad(UNREADABLE + e.getMessage());
    }
  }

  /** Writes an element of a list if it matches. */
  void write(JsonText out, FilterFields.Writer element) throws IOException {
    if (matches(element)) {
      element.write(out);
    }
  }

  /** Writes a member of an object if its value matches. */
  void write(JsonText out, String name, FilterFields.Writer element) throws IOException {
    if (matches(element)) {
      element.write(out.name(name));
    }
  }

  private boolean matches(FilterFields.Writer element) throws IOException {
    return filter == null || filter.matches(FilterFields.json(element));
  }
}
