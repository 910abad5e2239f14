package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.notify.core.TrueSite.Machine;
import io.discovery.notify.core.TrueSite.Power;
import io.discovery.notify.part.AlertMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Compares what an operator has read with the {@link TrueSite}. Times are in ms. */
final class Inbox {
  static final String UNREPORTED = "unreported";
  static final String FALSE_OK = "false recovery";
  static final String SILENCED = "message during a silence";
  static final String NEVER_ENDS = "incident without an end";

  /** Grace of a returned machine, some hold times, changes of the leader and failed deliveries. */
  private static final long LATEST_REPORT = 600_000;

  private final TrueSite truth;

  /** The last message of each incident without a recovery. */
  private final Map<String, AlertMessage> open = new HashMap<>();

  /** When each name was last silenced. */
  private final Map<String, Long> silencedAt = new HashMap<>();

  Inbox(TrueSite truth) {
    this.truth = truth;
  }

  /** Checks a message at the time at which it is written. */
  void written(AlertMessage message) {
    String subject = message.subject();

    if (!subject.startsWith("[OK] ")) {
      assertFalse(
          message.services().stream().allMatch(truth::isSilenced), SILENCED + ": " + subject);
      assertFalse(
          named(subject).stream().allMatch(each -> truth.isSilenced(each.name))
              && !named(subject).isEmpty()
              && message.event().equals("problem")
              && !subject.contains(" more"),
          SILENCED + ": " + subject);
      return;
    }
    String violation = FALSE_OK + ": " + subject;
    for (Machine each : named(subject)) {
      boolean isRemoved = subject.contains(" removed ");
      assertEquals(isRemoved ? Power.RETIRED : Power.ON, each.power, violation);
      assertTrue(isRemoved || each.services.stream().noneMatch(truth::isOut), violation);
    }
    for (String service : TrueSite.SERVICES) {
      assertFalse(subject.startsWith("[OK] " + service) && truth.isOut(service), violation);
    }
  }

  private List<Machine> named(String subject) {
    return truth.machines.stream().filter(each -> subject.contains(each.name)).toList();
  }

  void received(AlertMessage message) {
    open.put(message.incident(), message);
    open.values().removeIf(each -> each.severity().equals("ok") || each.isNotice());
  }

  /**
   * Requires a message for each failure that has lasted, whether or not others are acknowledged.
   */
  void check(long now) {
    for (String service : TrueSite.SERVICES) {
      long shortest = Long.MAX_VALUE;
      for (Machine each : truth.machines) {
        if (each.services.contains(service)) {
          long lasted =
              now
                  - Math.max(
                      each.changedAt,
                      Math.max(silencedAt(now, service), silencedAt(now, each.name)));
          shortest = Math.min(shortest, lasted);
          check(each, service, lasted);
        }
      }
      if (shortest > LATEST_REPORT && truth.isOut(service)) {
        String outage =
            "\\[URGENT].*(%1$s: nobody answers|nobody answers for .*%1$s).*".formatted(service);
        require("outage of " + service, each -> each.subject().matches(outage));
      }
    }
  }

  private void check(Machine machine, String service, long lasted) {
    long limit = LATEST_REPORT + (machine.power == Power.SHUT_DOWN ? Site.TIMING.missing() : 0);
    if (machine.power != Power.RETIRED && !machine.serves(service) && lasted > limit) {
      boolean mustBeNamed = lasted > limit + Site.TIMING.update();
      require(
          service + " on " + machine.name,
          each ->
              each.services().contains(service)
                  && (!mustBeNamed || each.text().contains(machine.name)));
    }
  }

  private long silencedAt(long now, String name) {
    return silencedAt.merge(name, truth.isSilenced(name) ? now : 0, Math::max);
  }

  private void require(String what, Predicate<AlertMessage> reports) {
    assertTrue(
        open.values().stream().anyMatch(reports),
        () -> UNREPORTED + " " + what + " in " + subjects());
  }

  void checkAllHaveEnded() {
    assertEquals(List.of(), subjects(), NEVER_ENDS);
  }

  private List<String> subjects() {
    return open.values().stream().map(AlertMessage::subject).toList();
  }
}
