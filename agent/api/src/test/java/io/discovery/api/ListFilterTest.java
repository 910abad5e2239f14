package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ListFilterTest {
  private final AtomicLong millis = new AtomicLong();

  @Test
  void filteringAListIsLimitedInTime() throws Exception {
    ListFilter listFilter = listFilter("Node == n1", 1_000);
    JsonText list = new JsonText(false).list();
    for (int i = 0; i < 3; i++) {
      listFilter.write(list, node("n1"));
    }
    assertEquals(
        400, assertThrows(HttpProblem.class, () -> listFilter.write(list, node("n1"))).status());
  }

  @Test
  void searchingALongTextIsLimitedInTime() throws Exception {
    ListFilter listFilter = listFilter("Node matches `x$`", 1);
    JsonText out = new JsonText(false);
    FilterFields.Writer node = node("n".repeat(1_000_000));
    assertEquals(400, assertThrows(HttpProblem.class, () -> listFilter.write(out, node)).status());
  }

  /**
   * @param millisEach time that passes with every look at the clock
   */
  private ListFilter listFilter(String expression, long millisEach) {
    return ListFilter.of(
        expression,
        FilterFields.NODE,
        new EventLoopBudget(() -> millis.getAndAdd(millisEach) * 1_000_000));
  }

  private static FilterFields.Writer node(String name) {
    return out -> out.object().text("Node", name).end();
  }
}
