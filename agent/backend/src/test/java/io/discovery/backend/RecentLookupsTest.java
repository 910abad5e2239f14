package io.discovery.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.discovery.catalog.fleet.ServiceLookup;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentLookupsTest {
  @Test
  void aRepeatedLookupIsCollectedOnceInEachRound_andAllocatesNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    RecentLookups recent = new RecentLookups();
    ServiceLookup web = new ServiceLookup("web", "", ServiceLookup.Via.DNS, "");
    List<ServiceLookup> collected = new ArrayList<>();
    int rounds = 20_000;
    long bytes = 0;
    recent.note(web);
    for (int i = 0; i < rounds; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      recent.note(web);
      recent.note(web);
      bytes += threads.getCurrentThreadAllocatedBytes() - before;
      assertTrue(recent.collect(collected::add));
      assertTrue(recent.collect(collected::add));
    }
    assertEquals(rounds, collected.size());
    assertEquals(0, bytes / rounds);
  }
}
