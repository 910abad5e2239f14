package io.discovery.web;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.discovery.catalog.Snapshot;
import io.discovery.web.OverviewJson.Overview;
import io.discovery.web.OverviewJson.ProblemReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who shares an overview. */
class OverviewCacheTest {
  private final OverviewCache cache = new OverviewCache();

  private Overview get(boolean whole, long now) {
    return cache.get(
        new ProblemList.View(Snapshot.EMPTY, /* hasLeader= */ true, whole, now),
        () ->
            new Overview(
                Map.of(), Map.of(), 0, List.of(), new ProblemReport("passing", "", 0, List.of())));
  }

  @Test
  void clientsThatReadEverythingShareARecentAnswer() {
    Overview first = get(true, 0);
    assertNotSame(first, get(false, 1));
    assertSame(first, get(true, 2));
    assertNotSame(first, get(true, OverviewCache.MAX_AGE));
  }
}
