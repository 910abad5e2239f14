package io.discovery.rolling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rolling.TemplateWait.Balancer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The wait for two balancers, in virtual time. */
class TemplateWaitTest implements TemplateWait.Questions {
  /** The files that list the instance, by the nodes that answer. */
  private final Map<String, List<String>> answers = new HashMap<>();

  private final List<String> asked = new ArrayList<>();
  private final TemplateWait wait = new TemplateWait(this, List.of("web"), () -> {}, 0);
  private long now;

  @Override
  public CompletableFuture<List<Balancer>> nodes(List<String> ids) {
    return CompletableFuture.completedFuture(
        List.of(new Balancer("paris", "lb1"), new Balancer("rome", "lb2")));
  }

  @Override
  public CompletableFuture<List<String>> files(Balancer of, List<String> ids) {
    asked.add(of.node());
    List<String> files = answers.get(of.node());
    return files == null
        ? CompletableFuture.failedFuture(new IOException())
        : CompletableFuture.completedFuture(files);
  }

  private boolean isOverAfter(int seconds) {
    boolean over = false;
    for (long end = now + TimeUnit.SECONDS.toNanos(seconds);
        now < end;
        now += TemplateWait.POLL.toNanos()) {
      over = wait.advance(now);
    }
    return over;
  }

  @Test
  void itEndsWhenTheLastBalancerHasDroppedTheInstance() {
    answers.putAll(Map.of("lb1", List.of(), "lb2", List.of("/etc/pool")));
    assertFalse(isOverAfter(30));
    answers.put("lb2", List.of());
    assertTrue(isOverAfter(1));
    assertEquals(1, Collections.frequency(asked, "lb1"));
  }

  @Test
  void aStuckOrSilentBalancerHoldsItUpForAMinute() {
    answers.put("lb1", List.of("/etc/pool"));
    assertFalse(isOverAfter(60));
    assertTrue(isOverAfter(1));
  }
}
