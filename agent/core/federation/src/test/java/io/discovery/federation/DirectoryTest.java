package io.discovery.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DirectoryTest {
  private static final Announcement.Server PARIS_B =
      new Announcement.Server("b", "192.0.2.2:8300", true);
  private static final Announcement.Server OSLO_A =
      new Announcement.Server("a", "192.0.2.9:8300", true);
  private static final Announcement OF_PARIS =
      new Announcement(
          "10.0.0.1:8300",
          List.of(PARIS_B),
          Map.of("oslo", List.of(OSLO_A), "rome", List.of(OSLO_A), "no name", List.of(OSLO_A)));

  private final Directory pool =
      Directory.of("rome", List.of("192.0.2.1:8300")).learn("paris", OF_PARIS);

  private static DatacenterSettings declared(String name, boolean dial, String server) {
    return new DatacenterSettings(name, List.of(server), dial, false, true, "", "", Set.of());
  }

  @Test
  void aDatacenterOfThePoolBringsItsServersAndFurtherDatacenters() {
    assertEquals(Set.of("oslo", "paris"), pool.names());
    assertEquals(
        List.of("192.0.2.1:8300", "192.0.2.9:8300", "192.0.2.2:8300"),
        pool.targets().stream().map(Directory.Target::address).toList());
    assertFalse(pool.admitted("paris").contains(OSLO_A.address()));
  }

  @Test
  void aDeclaredDatacenterBringsNoOtherAndNoOtherSpeaksForIt() {
    Directory onlyParis =
        Directory.of("rome", List.of())
            .declare(List.of(declared("paris", true, "p:8300")))
            .learn("paris", OF_PARIS);
    assertEquals(Set.of("paris"), onlyParis.names());
    Directory withOslo =
        pool.declare(List.of(declared("oslo", true, "o:8300"))).learn("paris", OF_PARIS);
    assertEquals(List.of("o:8300"), withOslo.admitted("oslo"));
  }

  @Test
  void anEntryWithoutDialIsAdmittedButNotDialed() {
    Directory passive =
        Directory.of("rome", List.of())
            .declare(List.of(declared("paris", false, "p:8300"), declared("rome", true, "r:8300")))
            .learn("paris", OF_PARIS);
    assertEquals(List.of(), passive.targets());
    assertEquals(List.of("p:8300", PARIS_B.address()), passive.admitted("paris"));
    assertEquals(Set.of(), passive.declare(List.of()).names());
    assertEquals(
        List.of("q:8300"),
        passive.declare(List.of(declared("paris", false, "q:8300"))).admitted("paris"));
  }

  @Test
  void thePoolSurvivesARestartUnlessItsAddressesHaveChanged() {
    assertEquals(pool, Directory.of("rome", List.of("192.0.2.1:8300")).restore(pool));
    assertEquals(Set.of(), Directory.of("rome", List.of()).restore(pool).names());
  }

  @Test
  void aRemovedDatacenterIsNeitherDialedNorAdmitted() {
    Directory removed =
        pool.join("oslo.example.lan:8300").remove("oslo", Set.of("oslo.example.lan:8300"));
    assertEquals(pool.remove("oslo", Set.of()), removed);
    assertEquals(List.of("192.0.2.1:8300"), removed.admitted("oslo"));
  }

  @Test
  void announcementsCannotGrowItWithoutABound() {
    Map<String, List<Announcement.Server>> many = new HashMap<>();
    IntStream.range(0, 1_000).forEach(i -> many.put("dc" + i, Collections.nCopies(1_000, OSLO_A)));
    Directory full = pool.learn("paris", new Announcement("x", List.of(), many));
    assertEquals(Directory.MAX_DATACENTERS, full.names().size());
    assertEquals(Directory.MAX_SERVERS, full.servers("dc0").size());
  }
}
