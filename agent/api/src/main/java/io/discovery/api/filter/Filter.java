package io.discovery.api.filter;

import java.util.Set;

/** A boolean expression that selects elements of a list. Safe for use by any thread. */
public final class Filter {
  private final Condition condition;
  private final Set<String> fields;
  private final Runnable budget;

  private Filter(Condition condition, Set<String> fields, Runnable budget) {
    this.condition = condition;
    this.fields = fields;
    this.budget = budget;
  }

  /**
   * Parses an expression.
   *
   * @param elements type of the list's elements
   * @param budget runs for each element, and regularly while a long text is searched; an exception
   *     that it throws ends the evaluation
   * @throws FilterException if the expression is invalid, or refers to a field that elements do not
   *     have
   */
  public static Filter of(String expression, Class<? extends Record> elements, Runnable budget)
      throws FilterException {
    Comparisons comparisons = new Comparisons(Field.of(elements), budget);
    Condition condition = new FilterParser(expression, comparisons).read();
    return new Filter(condition, comparisons.selected(), budget);
  }

  /** The members of an element on which the result depends. */
  public Set<String> fields() {
    return fields;
  }

  /** Whether an element matches. */
  public boolean matches(Record element) {
    budget.run();
    return condition.holds(element);
  }
}
