package io.discovery.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Completeness;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Freshness.Cause;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The sources of answers, in virtual time. */
class SourceChoiceTest {
  private static final Topic.Subscribable WEB = new Topic.OfService("web");
  private static final Version OLD = new Version(1, 50);
  private static final Snapshot EARLIER = Snapshot.EMPTY.at(5, 0);
  private static final Snapshot LATER = Snapshot.EMPTY.at(6, 0);

  private final SourceChoice client = new SourceChoice(0, Source.COPY, Duration.ofHours(1));
  private final SourceChoice server = new SourceChoice(0, Source.REPLICA, Duration.ofHours(1));
  private long now;

  private void pass(int seconds) {
    now += TimeUnit.SECONDS.toNanos(seconds);
  }

  private void report(SourceChoice to, boolean leader, boolean lagging) {
    to.reported(now, new SourceChoice.Report(leader, lagging, 0, 3_500));
  }

  private static Poll poll(Topic.Subscribable topic, Version seen) {
    return new Poll(Scope.LOCAL, List.of(new Poll.Wanted(topic, seen)), false);
  }

  private long held(Topic.Subscribable topic, Version seen, Version sent) {
    return client
        .holdBack(now, poll(topic, seen), List.of(new Update.Changed(sent, new byte[0], 0)))
        .toSeconds();
  }

  private void stall(int times, int secondsApart) {
    for (int i = 0; i < times; i++) {
      client.answered();
      pass(secondsApart);
      client.late(now);
    }
  }

  @Test
  void onlyAServerThatHasStartedSinceTheCopyWasCurrentMayBeReverted() {
    pass(100);
    report(client, true, false);
    pass(5);
    assertFalse(client.mayBeReverted(now, 6_000, /* sameAddress= */ false));
    assertTrue(client.mayBeReverted(now, 4_000, /* sameAddress= */ true));

    report(client, false, false);
    pass(2);
    assertFalse(client.mayBeReverted(now, 6_000, /* sameAddress= */ true));
    assertTrue(client.mayBeReverted(now, 6_000, /* sameAddress= */ false));
  }

  @Test
  void aCopyIsCurrentThenLastKnownThenARiskAndThenFails() {
    assertEquals(Freshness.State.FAILURE, client.freshness(now).state());
    report(client, true, false);
    assertEquals(Freshness.State.CURRENT, client.freshness(now).state());
    pass(4);
    assertEquals(new Freshness(Source.COPY, Cause.NO_SERVER, 4_000, false), client.freshness(now));
    client.unreachable();
    pass(56);
    assertTrue(client.freshness(now).isRisk());
    assertSame(LATER, client.choose(null, LATER, () -> now));
    pass(3_600);
    assertNull(client.choose(null, LATER, () -> now));
    assertEquals(new Freshness(Source.NONE, Cause.NO_SERVER, 0, true), client.freshness(now));
    report(client, true, false);
    assertEquals("", client.freshness(now).risk());
  }

  @Test
  void aServerThatAnswersWithoutCurrentDataIsARisk() {
    for (Cause cause : List.of(Cause.NO_LEADER, Cause.LAGGING, Cause.NO_UPDATES)) {
      for (int i = 0; i < 10; i++) {
        pass(2);
        report(client, true, false);
      }
      for (int i = 0; i <= 30; i++) {
        pass(i == 0 ? 0 : 2);
        report(client, cause != Cause.NO_LEADER, cause == Cause.LAGGING);
        if (cause == Cause.NO_UPDATES) {
          client.pollFailed(now, poll(WEB, OLD));
        }
      }
      assertEquals(new Freshness(Source.COPY, cause, 60_000, true), client.freshness(now));
    }
  }

  @Test
  void aServerThatRefusesPollsDoesNotEndAnOutage() {
    report(client, true, false);
    pass(100);
    report(client, true, false);
    client.pollFailed(now, poll(WEB, OLD));
    assertEquals(100_000, client.freshness(now).ageMillis());
  }

  @Test
  void laterFailuresDoNotMakeACopyYounger() {
    report(client, true, false);
    pass(100);
    report(client, true, false);
    pass(2);
    report(client, true, false);
    held(WEB, OLD, new Version(2, 1));
    assertEquals(102_000, client.freshness(now).ageMillis());
    stall(1, 60);
    client.pollFailed(now, poll(WEB, OLD));
    assertEquals(162_000, client.freshness(now).ageMillis());
  }

  @Test
  void aServerTakesTheNewerOfItsReplicaAndTheFollowedTopic() {
    assertSame(LATER, server.choose(EARLIER, LATER, () -> now));
    assertSame(LATER, server.choose(LATER, EARLIER, () -> now));
    assertSame(EARLIER, server.choose(EARLIER, null, () -> now));
  }

  @Test
  void aRelayIsSoughtAfterAnElectionAndOutlastsOneMissedAnswer() {
    assertFalse(server.relays().searchesRelay(now, false));
    pass(2);
    assertTrue(server.relays().searchesRelay(now, false));
    server.relays().relayFound(now, List.of("b"));
    pass(2);
    server.relays().relayFound(now, List.of("a", "b"));
    server.relays().relayFound(now, List.of());
    assertEquals("b", server.relays().relay(false));
    assertEquals(Duration.ofSeconds(2), server.relays().relayDuration(now, false));
    report(server, false, server.relays().isLagging(false, 0, true));
    assertEquals(Source.RELAY, server.freshness(now).source());
    assertFalse(server.relays().isLagging(true, 0, true));
    server.relays().relayFound(now, List.of());
    assertEquals("", server.relays().relay(false));
  }

  @Test
  void theDiskHasItsOwnAgeUntilThereIsALeader() {
    client.answeredFromDisk(now, 100_000);
    assertFalse(client.freshness(now).isRisk());
    pass(60);
    assertEquals(new Freshness(Source.DISK, Cause.NO_SERVER, 160_000, true), client.freshness(now));
    client.reported(now, new SourceChoice.Report(false, false, 200_000, 3_500));
    assertEquals(200_000, client.freshness(now).ageMillis(), "a server may send older data");
    report(client, true, false);
    assertFalse(client.usesDisk());
  }

  @Test
  void onlyServicesOfTheOldClusterWait_andAllUntilTheSameTime() {
    Version rebuilt = new Version(2, 5);
    assertEquals(10, held(WEB, OLD, rebuilt));
    pass(4);
    assertEquals(0, held(new Topic.OfNode("own"), OLD, rebuilt));
    assertEquals(0, held(WEB, Version.NONE, rebuilt));
    assertEquals(0, held(WEB, new Version(2, 4), rebuilt));
    assertEquals(6, held(new Topic.OfBriefService("db"), OLD, rebuilt));
    pass(6);
    assertEquals(0, held(WEB, OLD, rebuilt));
  }

  @Test
  void failedWritesProlongTheWaitUpToALimit_andOldDataStaysARisk() {
    pass(60);
    report(client, true, false);
    Version rebuilt = new Version(2, 5);
    assertEquals(10, held(WEB, OLD, rebuilt));
    for (int i = 0; i < 8; i++) {
      pass(5);
      client.writeSent(now);
      client.writeEnded(now, /* failed= */ true);
    }
    report(client, true, false);

    assertEquals(5, held(WEB, OLD, rebuilt));
    assertEquals(
        new Freshness(Source.COPY, Cause.NEW_HISTORY, 100_000, true), client.freshness(now));
  }

  @Test
  void theWaitBeginsAgainIfTheNewServersLoseTheirLeader() {
    assertEquals(10, held(WEB, OLD, new Version(2, 5)));
    report(client, false, false);
    pass(15);
    report(client, true, false);

    assertEquals(Cause.NEW_HISTORY, client.freshness(now).cause());
    assertEquals(10, held(WEB, OLD, new Version(2, 5)));
  }

  @Test
  void theDiskKeepsItsAgeWhileConnectionsStall() {
    client.answeredFromDisk(now, 100_000);
    stall(6, 5);

    assertEquals(130_000, client.freshness(now).ageMillis());
  }

  @Test
  void aRestartedServerDoesNotMakeACopyYounger() {
    client.reported(now, new SourceChoice.Report(false, false, 100_000, 3_500));
    report(client, false, false);

    assertEquals(100_000, client.freshness(now).ageMillis());
  }

  @Test
  void aLeaderFromBeforeAPauseDoesNotEndTheRisk() {
    pass(100);
    server.reported(now, new SourceChoice.Report(true, false, 100_000, 3_500));
    report(server, false, false);

    assertTrue(server.freshness(now).isRisk());
  }

  @Test
  void theWaitOutlastsTheNextAttemptOfAFailedWrite() {
    assertEquals(10, held(WEB, OLD, new Version(2, 5)));
    client.writeSent(now);
    client.writeEnded(now, /* failed= */ true);

    assertEquals(15, held(WEB, OLD, new Version(2, 5)));
  }

  @Test
  void aConnectionThatStallsAtOnceDoesNotEndAnOutage() {
    pass(100);
    report(client, true, false);
    report(client, true, false);
    for (int i = 0; i < 6; i++) {
      stall(1, 4);
      report(client, true, false);
    }

    assertEquals(124_000, client.freshness(now).ageMillis());
    stall(1, 40);
    report(client, true, false);
    assertEquals(164_000, client.outdatedMillis(now));
  }

  @Test
  void oldDataFromTheDiskStaysARiskAfterAMomentWithALeader() {
    pass(100);
    report(client, true, false);
    client.unreachable();
    client.answeredFromDisk(now, 100_000);

    assertTrue(client.freshness(now).isRisk());
  }

  @Test
  void servicesWaitAfterEachRevert() {
    for (int i = 0; i < 2; i++) {
      assertEquals(0, held(WEB, OLD, OLD.reverted()));
      assertEquals(10, held(WEB, OLD.reverted(), OLD));
      pass(100);
    }
  }

  @Test
  void repeatedStallsCountFromTheFirst_untilHalfAMinuteHasNone() {
    stall(5, 10);
    assertEquals(0, client.stallingMillis(now));
    stall(1, 10);
    assertEquals(50_000, client.stallingMillis(now));
    pass(31);
    assertEquals(0, client.stallingMillis(now));
  }

  @Test
  void neitherRareStallsNorOneOutageAddUp() {
    stall(20, 31);
    for (int i = 0; i < 20; i++) {
      pass(1);
      client.late(now);
    }
    assertEquals(0, client.stallingMillis(now));
  }

  private Completeness ofServerAfter(int seconds) {
    pass(seconds);
    report(server, true, false);
    return server.completeness();
  }

  @Test
  void anEmptyServerDeniesNothingUntilItsLeaderHasHadTimeForTheAgents() {
    server.startedEmpty();
    assertEquals(Completeness.INCOMPLETE, ofServerAfter(100));
    assertEquals(Freshness.State.CURRENT, server.freshness(now).state());
    assertEquals(Completeness.PRESUMED, ofServerAfter(10));
  }

  @Test
  void anAgentWithAnotherHistoryCountsOnlyAfterTheStartOfAServer() {
    assertEquals(Completeness.PRESUMED, ofServerAfter(0));
    server.otherHistorySeen(now);
    assertEquals(Completeness.INCOMPLETE, ofServerAfter(14));
    assertEquals(Completeness.COMPLETE, ofServerAfter(31));
    server.otherHistorySeen(now);
    assertEquals(Completeness.COMPLETE, server.completeness());
  }

  @Test
  void neitherTheDiskNorTheCopyOfRebuiltServersDeniesAName() {
    client.answeredFromDisk(now, 0);
    assertEquals(Completeness.INCOMPLETE, client.completeness());
    report(client, true, false);
    assertEquals(Completeness.COMPLETE, client.completeness());
    assertEquals(10, held(WEB, OLD, new Version(2, 5)));
    assertEquals(Completeness.INCOMPLETE, client.completeness());
  }

  @Test
  void aReplicaIsAsOldAsItsOutageUntilItHasAppliedWhatItMissed() {
    SourceChoice.Report led = new SourceChoice.Report(true, false, 0, Long.MAX_VALUE);
    pass(100);
    server.replicaReported(now, led, 1_000);
    report(server, false, false);
    assertEquals(100_000, server.freshness(now).ageMillis());

    // On a busy server, some entry always waits.
    pass(1);
    server.replicaReported(now, led, 1_000);
    report(server, false, false);
    assertEquals(1_000, server.freshness(now).ageMillis());
  }
}
