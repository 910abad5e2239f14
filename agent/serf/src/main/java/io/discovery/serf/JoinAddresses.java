package io.discovery.serf;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.Endpoint;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Resolves addresses and joins the members there. Thread-safe. */
final class JoinAddresses {
  /** Limit of concurrent joins of clients, because each has a thread for name lookups. */
  private static final int MAX_JOINS = 8;

  /** Timeout, longer than that of the core, s. */
  private static final long TIMEOUT_SECONDS = 40;

  /** Minimum time between two look-ups of the configured names for unknown senders, s. */
  private static final long RESOLVE_SECONDS = 10;

  private final Scheduler scheduler;
  private final AddressBook addresses;
  private final List<String> configured;
  private final GossipAccess access;
  private final Semaphore resolving = new Semaphore(1);
  private final GossipEvents events;
  private final InputSink post;
  private final Semaphore joins = new Semaphore(MAX_JOINS);
  private volatile boolean catchesUp;

  /** Passes inputs to the core. */
  interface InputSink {
    void post(Input input) throws GossipFailure;
  }

  JoinAddresses(
      Scheduler scheduler,
      GossipSettings settings,
      GossipAccess access,
      GossipEvents events,
      InputSink post) {
    this.scheduler = scheduler;
    addresses = new AddressBook(settings.listen(), settings.advertised());
    configured = settings.joins().all();
    this.access = access;
    this.events = events;
    this.post = post;
  }

  /** Lets {@link #join(List)} report the user events since the last run. */
  void catchUp() {
    catchesUp = true;
  }

  /**
   * Joins the member at an address. Completes with the number of members that answered; this agent
   * itself counts.
   */
  CompletionStage<Integer> join(String address) {
    if (!joins.tryAcquire()) {
      return CompletableFuture.failedStage(GossipFailure.ofBusy());
    }
    CompletableFuture<Integer> joined = new CompletableFuture<>();
    Threads.start(
        "gossip-names",
        () -> {
          try {
            joined.complete(joinNow(address));
          } catch (GossipFailure e) {
            joined.completeExceptionally(e);
          } catch (InterruptedException e) {
            joined.completeExceptionally(new GossipFailure("the agent is stopping"));
          } finally {
            joins.release();
          }
        });
    return joined;
  }

  private int joinNow(String address) throws GossipFailure, InterruptedException {
    try {
      List<Endpoint> found = addresses.find(address);
      List<Endpoint> others = found.stream().filter(each -> !addresses.isSelf(each)).toList();
      others.forEach(each -> events.known().addNamed(each.address()));
      return others.isEmpty() ? found.size() : ask(others, new ArrayList<>(), true);
    } catch (IOException e) {
      throw new GossipFailure(String.valueOf(e.getMessage()));
    }
  }

  /** Whether no other member is alive. */
  boolean isAlone() {
    return events.isAlone();
  }

  /**
   * Joins the members at these addresses. Blocks.
   *
   * @return the number of members that answered
   * @throws GossipFailure with the reasons if no member answered
   */
  int join(List<String> given) throws GossipFailure, InterruptedException {
    List<Endpoint> others = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (String each : given) {
      try {
        find(each).stream()
            .filter(found -> !addresses.isSelf(found) && !others.contains(found))
            .forEach(others::add);
      } catch (IOException e) {
        errors.add(String.valueOf(e.getMessage()));
      }
    }
    removeForeign(others, errors);
    if (others.isEmpty()) {
      throw new GossipFailure(
          errors.isEmpty()
              ? "there is no other agent to join, because every address points to this agent itself"
              : String.join("; ", errors));
    }
    return ask(others, errors, !catchesUp);
  }

  /** Two clusters whose gossip has merged stay merged after the configuration is corrected. */
  private void removeForeign(List<Endpoint> others, List<String> errors) {
    Map<Endpoint, CompletionStage<Boolean>> asked = new LinkedHashMap<>();
    others.forEach(each -> asked.put(each, access.foreign().apply(each.address())));
    asked.forEach((each, foreign) -> {
      if (foreign.toCompletableFuture().join()) {
        others.remove(each);
        errors.add(each + " is a server of another cluster; remove it from retry_join");
      }
    });
  }

  private List<Endpoint> find(String address) throws IOException {
    List<Endpoint> found = addresses.find(address);
    if (configured.contains(address)) {
      found.forEach(each -> events.known().addConfigured(each.address()));
    }
    return found;
  }

  /** Resolves the configured names in the background, because they may have new addresses. */
  void resolveAgain() {
    if (!configured.isEmpty() && resolving.tryAcquire()) {
      Threads.start("gossip-names", this::resolveConfigured);
    }
  }

  private void resolveConfigured() {
    for (String each : configured) {
      try {
        var _ = find(each);
      } catch (IOException e) {
        // A join reports this error.
      }
    }
    scheduler.after(Duration.ofSeconds(RESOLVE_SECONDS), resolving::release);
  }

  /** A failure is ignored: the other member may be a client agent, or admit this one anyway. */
  private CompletableFuture<?> introduce(List<Endpoint> others) {
    return CompletableFuture.allOf(
            others.stream()
                .map(each -> access.introduction().apply(each.address()).toCompletableFuture())
                .toArray(CompletableFuture[]::new))
        .handle((_, _) -> true);
  }

  private int ask(List<Endpoint> others, List<String> errors, boolean ignoreOldEvents)
      throws GossipFailure, InterruptedException {
    long id = events.nextId();
    CompletableFuture<Output.Event.JoinEnded> ended = events.joined(id);
    try {
      introduce(others).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      post.post(new Input.Join(id, others, ignoreOldEvents));
      Output.Event.JoinEnded result = ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (result.contacted() > 0) {
        return result.contacted();
      }
      errors.addAll(result.errors());
    } catch (TimeoutException e) {
      errors.add("no answer within " + TIMEOUT_SECONDS + " s");
    } catch (ExecutionException e) {
      errors.add(String.valueOf(e.getMessage()));
    } finally {
      events.forget(id);
    }
    throw new GossipFailure(String.join("; ", errors));
  }
}
