package io.discovery.generator;

import io.discovery.checks.CheckRunners;
import io.discovery.runtime.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.stream.IntStream;

/**
 * Starts the agents, then answers each line of its standard input with one line of JSON.
 *
 * <p>Arguments: the number of agents, the directory of the certificates, a directory for data, and
 * the addresses of the servers. Each agent has five services of 25 instances. It follows two of
 * them and {@link #COMMON}, which the driver registers and changes.
 */
public final class Generator {
  static final String COMMON = "common";

  private static final int SERVICES = 5;
  private static final int INSTANCES = 25;

  /** So many agents connect for the first time at once: a fleet is not installed in one moment. */
  private static final int STARTING = 20;

  private static final Duration TICK = Duration.ofMillis(20);
  private static final Duration SCAN = Duration.ofMillis(500);

  private final List<GeneratedAgent> agents = new ArrayList<>();
  private final Changes changes = new Changes();
  private final Random random = new Random(1);
  private final Set<String> withGap = ConcurrentHashMap.newKeySet();
  private final Map<String, Object> identities = new HashMap<>();
  private volatile int rate;
  private double due;
  private long tickedAt = System.nanoTime();

  private Generator() {}

  /** Runs until the standard input ends. */
  public static void main(String[] arguments) throws IOException {
    LogManager.getLogManager().getLogger("").setLevel(Level.WARNING);
    Vertx vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(2)
                .setBlockedThreadCheckInterval(Duration.ofDays(1).toMillis()));
    Path data = Path.of(arguments[2]);
    List<String> servers = List.of(arguments).subList(3, arguments.length);
    Generator generator = new Generator();
    generator.start(
        new GeneratedAgent.Site(
            vertx,
            new CheckRunners(vertx, data, "consul", "127.0.0.1"),
            Path.of(arguments[1]),
            data,
            servers),
        Integer.parseInt(arguments[0]));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(generator.answer(line.split(" ", -1)));
    }
    System.exit(0);
  }

  private void start(GeneratedAgent.Site site, int count) throws IOException {
    int groups = Math.ceilDiv(count, INSTANCES);
    for (int i = 0; i < count; i++) {
      int group = i / INSTANCES;
      if (i >= STARTING) {
        agents.get(i - STARTING).catalog.ready().toCompletableFuture().join();
      }
      GeneratedAgent agent =
          new GeneratedAgent(
              site,
              i,
              IntStream.range(0, SERVICES).mapToObj(each -> service(group, each)).toList());
      agents.add(agent);
      for (String service :
          List.of(
              COMMON,
              service(random.nextInt(groups), i % 2),
              service(random.nextInt(groups), 2 + i % 3))) {
        changes.subscribe(service, agent.name);
        agent.follow(service, registry -> changes.seen(service, agent.name, registry));
      }
    }
    Scheduler.SYSTEM.loop("changes", this::tick).wake();
  }

  private static String service(int group, int number) {
    return "service-" + group + "-" + number;
  }

  /** The last agent makes no changes, because its certificate is revoked. */
  private Duration tick() {
    long now = System.nanoTime();
    for (due += rate * (now - tickedAt) / 1e9; due >= 1; due--) {
      GeneratedAgent agent = agents.get(random.nextInt(agents.size() - 1));
      String service = agent.services.get(random.nextInt(SERVICES));
      agent.change(service, changes.begin(service, agent.name));
    }
    tickedAt = now;
    return TICK;
  }

  private Duration scan() {
    agents.stream().filter(each -> !each.answers(COMMON)).forEach(each -> withGap.add(each.name));
    return SCAN;
  }

  @SuppressWarnings(
      "ReferenceEquality") // an agent has a new identity after each change of policies
  private Object answer(String[] words) {
    return switch (words[0]) {
      case "unready" -> count(each -> !each.isRegistered() || !each.answers(COMMON));
      case "unreachable" -> count(each -> each.catalog.ageMillis().orElse(0) > 0);
      case "rate" -> {
        rate = Integer.parseInt(words[1]);
        yield rate;
      }
      case "begin" -> changes.begin(COMMON, COMMON);
      case "pending" -> changes.pendingUpTo(Long.parseLong(words[1]));
      case "millis" -> changes.takeMillis();
      case "scan" -> {
        Scheduler.SYSTEM.loop("scan", this::scan).wake();
        yield 0;
      }
      case "gaps" -> withGap.size();
      case "note-identities" -> {
        agents.forEach(each -> identities.put(each.name, each.catalog.identities().self()));
        yield 0;
      }
      case "old-identities" ->
          count(each -> identities.get(each.name) == each.catalog.identities().self());
      case "forget-last" -> {
        changes.forget(agents.getLast().name);
        yield 0;
      }
      case "last-is-cut-off" -> agents.getLast().catalog.ageMillis().orElse(0) > 0;
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  private long count(Predicate<GeneratedAgent> which) {
    return agents.stream().filter(which).count();
  }
}
