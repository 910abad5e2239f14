package io.discovery.acceptance.fleet;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.history.promises.Facts;
import io.discovery.history.promises.Facts.Agent;
import io.discovery.history.promises.Facts.Instance;
import io.discovery.history.promises.Promises;
import io.discovery.history.promises.RealTimeChecker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Asks the probe of each machine every two seconds, and gives the answers to the checker. */
final class SiteObserver {
  /** The server that has the balancer, and whose agent is asked for the views. */
  static final String FRONT = "c";

  private static final int PROBE_PORT = 9000;
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Why the test has made an instance unavailable, whatever its machine reports. */
  final Map<String, Instance> causes = new HashMap<>();

  final List<String> mails = new ArrayList<>();
  final Facts facts = new Facts(this::now, List.of("a", "b", "c"));
  final RealTimeChecker checker = new RealTimeChecker(facts);

  /** The commit that the Puppet server has. */
  String head = "";

  /** Whether the test has stopped a program without a drain, so that the balancer may notice. */
  boolean undrained = true;

  private final Map<String, Http> probes = new TreeMap<>();
  private final Map<String, Json> answers = new HashMap<>();
  private final Map<String, Integer> mailsRead = new HashMap<>();
  private final Set<String> breaches = new TreeSet<>();
  private final Set<String> pending = new TreeSet<>();
  private final Set<String> agentsDown = new HashSet<>();
  private long skipped;

  private long now() {
    return System.nanoTime() + skipped;
  }

  /** The set-up is long ago from now on, so that it excuses nothing. */
  void begin() {
    skipped += Duration.ofMinutes(10).toNanos();
  }

  void watch(Machine machine) {
    probes.put(machine.name(), Http.at(machine.address(), PROBE_PORT));
    agent(machine.name(), Agent.RUNS);
  }

  /** The machine goes down. A planned stop does not end the failure of its instance. */
  void lose(String host, Agent why) {
    if (isWeb(host) && (why == Agent.FAILED || serves(host))) {
      facts.instance(host, why == Agent.FAILED ? Instance.FAILED : Instance.STOPPED);
    }
    probes.remove(host);
    undrained = true;
    agent(host, why);
  }

  void agent(String host, Agent state) {
    facts.agent(host, state);
    if (state == Agent.RUNS) {
      agentsDown.remove(host);
    } else {
      agentsDown.add(host);
    }
  }

  static boolean isWeb(String host) {
    return host.startsWith("web");
  }

  /** Returns a member of the last answer of a machine's probe. */
  String last(String host, String member) {
    return answers.getOrDefault(host, new Json(null)).get(member).text();
  }

  boolean serves(String host) {
    return last(host, "Serves").equals("true");
  }

  /** Observes while the action runs. */
  void during(Runnable action) {
    CompletableFuture<?> running = CompletableFuture.runAsync(action, Thread::startVirtualThread);
    var _ = observeUntil(running::isDone, Duration.ofHours(1));
    running.join();
  }

  void await(String wanted, BooleanSupplier condition) {
    if (!observeUntil(condition, Eventually.TIMEOUT.multipliedBy(4))) {
      throw new AssertionError("not in time: " + wanted + "; " + breaches + pending);
    }
  }

  /** Returns the state of a machine in the data of the page's view of Puppet. */
  String stateOnPage(String host) {
    return answers.getOrDefault(FRONT, new Json(null)).get("Fleet").get(host).get("State").text();
  }

  /** Returns whether all observations agree with the facts within that time, or one is a breach. */
  boolean decides(Duration timeout) {
    return observeUntil(() -> pending.isEmpty() || !breaches.isEmpty(), timeout);
  }

  /** Returns the breaches since the last call, and what is still wrong. */
  Set<String> takeFindings() {
    Set<String> findings = new TreeSet<>(breaches.isEmpty() ? pending : breaches);
    breaches.clear();
    return findings;
  }

  void assertPromisesKept() {
    Set<String> findings = takeFindings();
    // The findings are first, because the summary of a run cuts long messages.
    assertTrue(findings.isEmpty(), () -> findings + "; mails: " + mails);
  }

  private boolean observeUntil(BooleanSupplier condition, Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    for (observe(); !condition.getAsBoolean(); observe()) {
      if (System.nanoTime() > end) {
        return false;
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    return true;
  }

  /** Records all facts before it judges what is shown. */
  private void observe() {
    pending.clear();
    Map<String, Json> fresh = new TreeMap<>();
    probes.forEach((host, probe) -> {
      try {
        fresh.put(host, probe.get("/").json());
      } catch (IOException e) {
        pending.add("the probe of " + host + " does not answer: " + e);
      }
    });
    fresh.forEach(this::record);
    answers.putAll(fresh);
    fresh.forEach(this::judge);
    checker.lasting(Promises::deadlines);
    breaches.addAll(checker.takeBreaches());
    pending.addAll(checker.takePending());
  }

  private void record(String host, Json answer) {
    if (!isWeb(host)) {
      return;
    }
    String commit = answer.get("Commit").text();
    checker.lasting(promises -> promises.files(host, commit));
    Instance state = commit.startsWith("bad") ? Instance.FAILED : Instance.STOPPED;
    if (answer.get("Serves").text().equals("true")) {
      state = Instance.WORKS;
    }
    // A failure during maintenance is expected, also that of a bad commit.
    state = causes.getOrDefault(host, state);
    facts.instance(host, state);
    if (state == Instance.STOPPED) {
      pending.add("nginx does not run on " + host);
    }
    if (!answer.get("Run").text().equals(last(host, "Run"))) {
      checker.puppetRun(host, answer.get("Changed").text().equals("true"));
    }
  }

  private void judge(String host, Json answer) {
    checker.lasting(promises -> promises.answer(host, names(answer.get("Dns"))));
    List<String> subjects = answer.get("Mails").elements().stream().map(Json::text).toList();
    for (String subject : subjects.subList(mailsRead.getOrDefault(host, 0), subjects.size())) {
      mails.add(subject);
      checker.single(subject.startsWith("[OK]") ? Promises::recovery : it -> it.alarm(subject));
    }
    mailsRead.put(host, subjects.size());
    if (!(host.equals(FRONT) && undrained)) {
      names(answer.get("Errors")).forEach(each -> checker.single(it -> it.clientError(host, each)));
    }
    if (host.equals(FRONT) && !agentsDown.containsAll(Set.of("a", "b"))) {
      checker.shownBy(host, promises -> judgeViews(promises, answer));
    }
  }

  private void judgeViews(Promises promises, Json answer) {
    for (String view : answer.get("Instances").names()) {
      if (isAnswered(view, answer.get("Instances"))) {
        promises.view(view, names(answer.get("Instances").get(view)));
      }
    }
    // Without any instance, the last good file stays.
    if (!names(answer.get("Dns")).isEmpty()) {
      promises.view("the pool of HAProxy", names(answer.get("Pool")));
    }
    if (isAnswered("Status", answer)) {
      promises.summary("status", answer.get("Status").text().matches("passing|maintenance"));
    }
    if (isAnswered("Fleet", answer)) {
      probes.keySet().stream()
          .filter(host -> isWeb(host) && last(host, "Idle").equals("true"))
          .forEach(host -> judgeVersion(promises, host, answer.get("Fleet").get(host)));
    }
    if (isAnswered("Voters", answer)) {
      promises.voters(names(answer.get("Voters")));
    }
  }

  /** A run is reported some seconds after its end. */
  private void judgeVersion(Promises promises, String host, Json shown) {
    if (shown.get("LastRun").text().equals(last(host, "Run"))) {
      promises.version("fleet", host, shown.get("Version").text().equals(head));
    } else {
      pending.add("fleet lacks the last run of " + host);
    }
  }

  private boolean isAnswered(String view, Json views) {
    if (views.get(view).value() == null) {
      pending.add(view + " has no answer");
    }
    return views.get(view).value() != null;
  }

  private static Set<String> names(Json array) {
    return array.elements().stream().map(Json::text).collect(toSet());
  }
}
