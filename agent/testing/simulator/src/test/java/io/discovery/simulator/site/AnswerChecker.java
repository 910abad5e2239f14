package io.discovery.simulator.site;

import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.world.Violation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks every answer of one process against the {@link Truth}. */
final class AnswerChecker {
  /** For so long an agent need not have noticed that its data is old: timeouts, and an election. */
  private static final long NOTICE_NANOS = 15 * Site.SECOND;

  /** Data that is so old must be a risk. */
  private static final long REPORT_NANOS = 90 * Site.SECOND;

  /** After an outage, an agent learns of the leader some seconds before it has the changes. */
  private static final int CATCH_UP_ANSWERS = 2;

  /** The answers of 90 s. Stalling connections are only noticed after six of them. */
  private static final int STALLING_ANSWERS = 30;

  /** So long after the last fault, its effects must be over. */
  private static final long RECOVERY_NANOS = 60 * Site.SECOND;

  /**
   * @param hosts the numbers of the machines in it
   * @param freshness what the agent says of its oldest data at that moment
   */
  record Answer(
      String service, boolean failed, BitSet hosts, boolean inMemory, Freshness freshness) {}

  private final HostProcess process;
  private final Site site;
  private final long startedAt;

  /** When a current answer last had the instance. */
  private final Map<ServiceInstance, Long> answeredAt = new HashMap<>();

  private final Map<ServiceInstance, Integer> wrongInARow = new HashMap<>();
  private final Map<String, Answer> lastAnswers = new HashMap<>();
  private long lastFault;
  private long stallsUntil;

  AnswerChecker(HostProcess process) {
    this.process = process;
    site = process.site;
    startedAt = site.world.now();
    lastFault = startedAt;
  }

  void check(Answer answer) {
    if (!answer.equals(lastAnswers.put(answer.service(), answer))) {
      process.log(answer::toString);
    }
    long now = site.world.now();
    Freshness freshness = answer.freshness();
    site.count(answer.failed() ? "SERVFAIL" : freshness.source().name());
    if (freshness.cause() != Freshness.Cause.NONE) {
      site.count(freshness.cause().name());
    }
    if (process.host.has(Host.Fault.SMALL_MTU)) {
      stallsUntil = now + NOTICE_NANOS;
    }
    if (answer.inMemory()
        && freshness.state() == Freshness.State.CURRENT
        && process.host.clockOffsetMillis == 0) {
      process.host.cached.add(answer.service());
    }
    if (freshness.isRisk()) {
      site.count("reported data");
    }
    lastFault = process.host.isSound() ? Math.max(lastFault, process.host.repairedAt) : now;
    if (now - Math.max(lastFault, site.truth.stableSince()) > RECOVERY_NANOS
        && site.servers.stream()
            .allMatch(each -> each.isSound() && now - each.repairedAt > RECOVERY_NANOS)) {
      require(
          !answer.failed() && freshness.state() == Freshness.State.CURRENT,
          "an agent does not recover",
          answer,
          "");
    }
    if (answer.failed()) {
      return;
    }
    if (answer.hosts().isEmpty()) {
      site.count("NXDOMAIN");
    }
    require(!answer.hosts().isEmpty() || answer.inMemory(), "the disk denies a name", answer, "");
    for (ServiceInstance each : site.instances) {
      if (each.service.equals(answer.service())) {
        checkAge(answer, each, now);
        checkDenial(answer, each, now);
      }
    }
  }

  private void checkAge(Answer answer, ServiceInstance instance, long now) {
    Freshness freshness = answer.freshness();
    boolean present = answer.hosts().get(instance.host.number);
    if (freshness.source() == Source.DISK
        && (instance.host.equals(process.host)
            || !process.host.cached.contains(answer.service()))) {
      // Its own instance comes from the agent's checks.
      return;
    }
    long stated = now - freshness.ageMillis() * Site.MILLI;
    if (process.host.server
        && !answer.inMemory()
        && !present
        && site.truth.lastFault(instance) >= stated - NOTICE_NANOS) {
      // A server's log may end with a right verdict that was never committed.
      return;
    }
    if (site.servers.equals(List.of(process.host)) && !site.truth.hasHistory()) {
      // A single server that was rebuilt looks like a new one.
      return;
    }
    boolean honest = site.truth.held(instance, present, stated - NOTICE_NANOS);
    // A server that lags has a risk of its own.
    boolean reported =
        freshness.isRisk() || (process.host.server && freshness.cause() == Freshness.Cause.LAGGING);
    if (honest
        && (reported
            || now - startedAt < REPORT_NANOS
            || site.truth.held(instance, present, now - REPORT_NANOS))) {
      wrongInARow.remove(instance);
    } else {
      require(
          wrongInARow.merge(instance, 1, Integer::sum)
              <= (now < stallsUntil ? STALLING_ANSWERS : CATCH_UP_ANSWERS),
          honest ? "old data is not reported" : "an answer is older than stated",
          answer,
          instance);
    }
  }

  /** Whatever happens to the servers, a name stays while an instance has no fault of its own. */
  private void checkDenial(Answer answer, ServiceInstance instance, long now) {
    if (answer.hosts().isEmpty()) {
      require(
          answeredAt.getOrDefault(instance, 0L) - site.truth.lastFault(instance) < RECOVERY_NANOS,
          "a name with a healthy instance is denied",
          answer,
          instance);
    } else if (answer.hosts().get(instance.host.number)
        && answer.freshness().state() == Freshness.State.CURRENT) {
      answeredAt.put(instance, now);
    }
  }

  private void require(boolean holds, String rule, Answer answer, Object about) {
    Violation.unless(
        holds, () -> "%s: %s gives %s %s".formatted(rule, process.host, answer, about));
  }
}
