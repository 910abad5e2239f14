package io.discovery.history.promises;

import io.discovery.history.promises.Facts.Agent;
import io.discovery.history.promises.Facts.Condition;
import io.discovery.history.promises.Facts.Instance;
import io.discovery.history.promises.Facts.Since;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Judges what the product does and shows by the {@link Facts}.
 *
 * <ol>
 *   <li>A working instance is in DNS everywhere, and a dead one is not.
 *   <li>A bad commit is on one machine at most, and a paused one on none. A good one reaches all.
 *   <li>Views and messages tell the truth. An outage sends a message; planned work sends none.
 *   <li>Running clients do not notice a planned operation.
 *   <li>Once an event is over, all voters are back and Puppet's runs change nothing.
 * </ol>
 */
public final class Promises {
  /** A change that has been held for so long is reported. */
  private static final Duration HELD = Duration.ofHours(2);

  private final Facts facts;
  private final Limits limits;
  private final Consumer<String> breaches;

  /** The machines that were in service when they got the bad commit that they have. */
  private final Set<String> broken = new TreeSet<>();

  /** Since when an observer has not seen a working instance, by observer and machine. */
  private final Map<List<String>, Long> missingSince = new HashMap<>();

  private final Map<String, Long> lastRun = new HashMap<>();
  private long lastAlarm = Facts.NEVER;
  private long lastRecovery = Facts.NEVER;
  private long allCurrentAt;

  /**
   * @param breaches gets a sentence that begins with "promise N: " for each wrong observation
   */
  public Promises(Facts facts, Limits limits, Consumer<String> breaches) {
    this.facts = facts;
    this.limits = limits;
    this.breaches = breaches;
    allCurrentAt = facts.now();
  }

  /** A machine's DNS has answered with the instances of these machines; a failure has none. */
  public void answer(String resolver, Set<String> machines) {
    String observer = "the DNS of " + resolver;
    if (facts.lasts(facts.agents, resolver, Agent.RUNS, limits.dns())) {
      compare(1, observer, machines);
    } else {
      // An instance may return unobserved, so its next absence is another one.
      missingSince.keySet().removeIf(key -> key.getFirst().equals(observer));
    }
  }

  /** A view, such as the page or {@code why}, shows the instances of these machines as healthy. */
  public void view(String view, Set<String> healthy) {
    compare(3, view, healthy);
  }

  private void compare(int promise, String observer, Set<String> shown) {
    for (String machine : facts.instances.keySet()) {
      List<String> key = List.of(observer, machine);
      if (shown.contains(machine)) {
        missingSince.remove(key);
        require(!isOut(machine), promise, "%s has the dead instance of %s", observer, machine);
      } else if (isIn(machine)) {
        long since = missingSince.computeIfAbsent(key, _ -> facts.now());
        boolean drained = mayChange(machine) && !facts.isOlder(since, limits.drain());
        require(drained, promise, "%s lacks the working instance of %s", observer, machine);
      } else {
        missingSince.remove(key);
      }
    }
  }

  private boolean isIn(String machine) {
    return facts.lasts(facts.instances, machine, Instance.WORKS, limits.dns())
        && facts.lasts(facts.agents, machine, Agent.RUNS, limits.dns());
  }

  private boolean isOut(String machine) {
    return List.of(Instance.FAILED, Instance.STOPPED, Instance.MAINTENANCE).stream()
        .anyMatch(state -> facts.lasts(facts.instances, machine, state, limits.dns()));
  }

  private boolean mayChange(String machine) {
    Since<String> files = facts.files.get(machine);
    return !isCurrent(machine)
        || !facts.isOlder(facts.head.time(), limits.drain())
        || (files != null && !facts.isOlder(files.time(), limits.drain()));
  }

  private boolean isCurrent(String machine) {
    return Facts.is(facts.files, machine, facts.head.value());
  }

  /**
   * The files of a machine are those of this commit. Call it before recording what they do to the
   * instance: a new machine and an instance that has just failed or recovered may get any commit.
   *
   * @param commit empty for a machine without the service
   */
  public void files(String machine, String commit) {
    Since<String> before = facts.files.get(machine);
    if (before != null && before.value().equals(commit)) {
      return;
    }
    facts.set(facts.files, machine, commit);
    boolean guarded =
        before != null
            && !before.value().isEmpty()
            && !facts.badCommits.contains(before.value())
            && !Facts.is(facts.instances, machine, Instance.FAILED)
            && facts.isOlder(facts.lastFailed.getOrDefault(machine, Facts.NEVER), limits.dns());
    if (!facts.badCommits.contains(commit)) {
      broken.remove(machine);
    } else if (guarded) {
      broken.add(machine);
      require(broken.size() == 1, 2, "a bad commit is on %s", broken);
    }
    boolean paused = guarded && facts.pausedCommits.contains(commit);
    require(!paused, 2, "the paused commit %s is on %s", commit, machine);
  }

  /** A view, such as {@code fleet}, shows a machine as having the newest commit, or not. */
  public void version(String view, String machine, boolean current) {
    if (!facts.isOlder(facts.changedAt, limits.dns()) || !isIn(machine)) {
      return;
    }
    // A machine learns of a commit by its next run.
    long run = lastRun.getOrDefault(machine, Facts.NEVER);
    boolean known = run > facts.head.time() && facts.isOlder(run, limits.dns());
    boolean wrong = known && current != isCurrent(machine);
    require(!wrong, 3, "%s shows %s as %s", view, machine, current ? "current" : "behind");
  }

  /** A summary of the whole site, such as that of {@code status}, is green or not. */
  public void summary(String view, boolean green) {
    for (String machine : facts.agents.keySet()) {
      boolean down =
          facts.lasts(facts.agents, machine, Agent.FAILED, limits.dns())
              || facts.lasts(facts.instances, machine, Instance.FAILED, limits.dns());
      require(!green || !down, 3, "%s is green while %s is down", view, machine);
    }
  }

  /** A message has arrived that tells of a problem. */
  public void alarm(String subject) {
    lastAlarm = facts.now();
    Duration almostAbsent = limits.absence().minus(limits.dns());
    boolean expected =
        !facts.onlyPlanned(limits.message())
            || facts.isOlder(allCurrentAt, HELD)
            || facts.instances.keySet().stream().noneMatch(this::isIn)
            || facts.agents.keySet().stream()
                .anyMatch(each -> facts.lasts(facts.agents, each, Agent.STOPPED, almostAbsent));
    require(expected, 3, "planned work sends the message \"%s\"", subject);
  }

  /** The same for a message whose cause the facts do not know. */
  public void unjudgedAlarm() {
    lastAlarm = facts.now();
  }

  /** A message has arrived after which no problem is open. */
  public void recovery() {
    lastRecovery = facts.now();
  }

  /**
   * A client of a machine's agent has seen an error that Consul does not give, or has lost its
   * session or lock.
   */
  public void clientError(String machine, String error) {
    boolean excused =
        !facts.onlyPlanned(limits.dns())
            || !facts.lasts(facts.agents, machine, Agent.RUNS, limits.dns());
    require(excused, 4, "a client on %s notices planned work: %s", machine, error);
  }

  /** These servers vote; none if there is no leader to ask. */
  public void voters(Set<String> voters) {
    boolean over =
        facts.servers.stream()
            .allMatch(each -> facts.lasts(facts.agents, each, Agent.RUNS, limits.voters()));
    require(!over || voters.equals(facts.servers), 5, "only %s vote", new TreeSet<>(voters));
  }

  /** A whole run of Puppet has ended. Only the first one after an event may change something. */
  public void puppetRun(String machine, boolean changed) {
    Long before = lastRun.put(machine, facts.now());
    boolean settled = before != null && before > facts.changedAt && isIn(machine);
    require(!changed || !settled, 5, "Puppet changes %s again", machine);
  }

  /** Checks what should have happened by now. Call it regularly, and at the end. */
  public void deadlines() {
    if (facts.files.keySet().stream().allMatch(this::isCurrent)) {
      allCurrentAt = facts.now();
    }
    boolean free =
        facts.isOlder(facts.head.time(), limits.rollout())
            && !facts.badCommits.contains(facts.head.value())
            && facts.isFreeOf(Condition.PAUSED, limits.rollout())
            && facts.isFreeOf(Condition.NO_PUPPET, limits.rollout())
            && facts.instances.keySet().stream().allMatch(this::holdsNobody);
    facts.instances.forEach((machine, instance) -> {
      require(!free || isCurrent(machine), 2, "a good commit does not reach %s", machine);
      boolean due =
          facts.lasts(facts.instances, machine, Instance.FAILED, limits.message())
              && facts.isFreeOf(Condition.SILENCED, limits.message());
      boolean told = lastAlarm > lastRecovery || lastAlarm >= instance.time();
      require(!due || told, 3, "no message tells of the outage of %s", machine);
    });
  }

  /** Whether a rollout has had no reason to wait for this machine. A bad commit is none. */
  private boolean holdsNobody(String machine) {
    Since<String> files = facts.files.get(machine);
    return facts.lasts(facts.agents, machine, Agent.RUNS, limits.rollout())
        && (facts.lasts(facts.instances, machine, Instance.WORKS, limits.rollout())
            || (files != null && facts.badCommits.contains(files.value())));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is in a library
  private void require(boolean holds, int promise, String breach, Object... arguments) {
    if (!holds) {
      breaches.accept("promise " + promise + ": " + breach.formatted(arguments));
    }
  }
}
