package io.discovery.api;

import io.discovery.acl.Grant;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.EmptyAnswers;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.ResponseWriter;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.acl.Hidden;
import io.discovery.os.Failures;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.raft.ReadConsistency;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Answers reads of the catalog: at once, with the cached answer if that is still valid, or after a
 * change of the data (blocking queries). Belongs to one event loop.
 */
final class CatalogReadHandler {

  private final CatalogAccess catalog;
  private final Supplier<String> cluster;
  private final Context loop;
  private final RandomGenerator random;
  private final AnswerCache cache = new AnswerCache();
  private final ReadConsistencyBatcher lease;
  private final ReadConsistencyBatcher quorum;

  /** Bytes of large answers that the clients have not received yet. */
  private long bytesInFlight;

  /**
   * @param cluster the id of the cluster whose keys the catalog has
   */
  CatalogReadHandler(
      CatalogAccess catalog, Supplier<String> cluster, Context loop, RandomGenerator random) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.loop = loop;
    this.random = random;
    this.lease = shared(ReadConsistency.LEASE);
    this.quorum = shared(ReadConsistency.QUORUM);
  }

  private ReadConsistencyBatcher shared(ReadConsistency guarantee) {
    // Vert.x cannot run a task after the next poll without a delay.
    EventLoop connections = NettyChannels.eventLoop(loop);
    return new ReadConsistencyBatcher(
        () -> catalog.current(guarantee),
        task -> loop.runOnContext(ignored -> task.run()),
        // The loop runs a task without delay after it has polled its connections.
        task -> {
          var _ = connections.schedule(task, 0, TimeUnit.NANOSECONDS);
        });
  }

  /** Whether any client has had an answer to the same request. */
  boolean hasAnswers(String uri) {
    return cache.has(uri);
  }

  /**
   * Answers a request with the cached answer to the same request. If the published state must be
   * confirmed first, answers later, and runs {@code fallback} if the cached answer is not valid
   * then. Returns false if the request has no valid cached answer; the caller must then answer it.
   */
  boolean serveCached(HttpExchange exchange, Runnable fallback) {
    EncodedAnswer answer = cache.find(exchange.request().uri(), exchange.grant().permitted());
    if (answer == null) {
      return false;
    }
    if (isCurrent(answer.consistency())) {
      return sendCached(exchange, answer);
    }
    exchange.afterOnLoop(
        readCheck(answer.consistency()).confirm(),
        () -> {
          exchange.confirm();
          if (!sendCached(exchange, answer)) {
            fallback.run();
          }
        });
    return true;
  }

  private ReadConsistencyBatcher readCheck(ReadOptions.Consistency consistency) {
    return consistency == ReadOptions.Consistency.CONSISTENT ? quorum : lease;
  }

  private boolean sendCached(HttpExchange exchange, EncodedAnswer answer) {
    PublishedState published = catalog.published(answer.topics());
    if (published == null
        || !hasCapacityFor(answer.content())
        || !answer.isValidFor(published.snapshot())
        || !mayAnswer(published, answer.consistency())) {
      return false;
    }
    send(exchange, answer, published, /* cached= */ true);
    return true;
  }

  /**
   * Whether the published state is as new as that consistency requires, without a confirmation by
   * the leader.
   */
  private boolean isCurrent(ReadOptions.Consistency consistency) {
    return switch (consistency) {
      case STALE -> catalog.hasCaughtUp();
      case CACHED -> cachesCatalog() || catalog.isCurrent(ReadConsistency.LEASE);
      case LEADER -> catalog.isCurrent(ReadConsistency.LEASE);
      case CONSISTENT -> catalog.isCurrent(ReadConsistency.QUORUM);
    };
  }

  /** Whether this agent caches parts of a catalog that is on the servers. */
  private boolean cachesCatalog() {
    return catalog.ageMillis().isPresent();
  }

  /**
   * Answers the read once the published state is as new as the client requires and, for a blocking
   * query, once the index exceeds the client's.
   */
  void serve(HttpExchange exchange, CatalogRead read) {
    ReadOptions options = ReadOptions.of(exchange.query());
    authorize(exchange, read);
    if (exchange.isConfirmed() || isCurrent(options.consistency())) {
      serve(exchange, read, options);
    } else {
      exchange.afterOnLoop(
          readCheck(options.consistency()).confirm(), () -> serve(exchange, read, options));
    }
  }

  private void serve(HttpExchange exchange, CatalogRead read, ReadOptions options) {
    if (catalog.published(read.topics()) == null) {
      exchange.after(fetch(read), _ -> answerOrBlock(exchange, read, options, /* cached= */ false));
    } else {
      answerOrBlock(exchange, read, options, /* cached= */ true);
    }
  }

  private CompletionStage<?> fetch(CatalogRead read) {
    return catalog
        .fetch(read.topics())
        .exceptionallyCompose(failure ->
            CompletableFuture.failedStage(
                isDenied(read)
                    ? new HttpProblem(403, CommandFailure.codeOf(failure), Failures.reason(failure))
                    : failure));
  }

  /** Whether the catalog is the copy of a datacenter that shows nothing to others. */
  private boolean isDenied(CatalogRead read) {
    return catalog.hidden(read.topics().getFirst()) == Hidden.ALL_NAMES;
  }

  private static void authorize(HttpExchange exchange, CatalogRead read) {
    Requirement required = read.required(keyList(exchange));
    if (required != null) {
      exchange.require(required);
    }
    Grant grant = exchange.grant();
    if (!grant.permitted().equals(grant.effective())) {
      // Records a client from which an enforcing agent could hide something.
      read.unfiltered(keyList(exchange)).stream()
          .filter(grant.effective()::allows)
          .forEach(exchange::require);
    }
  }

  private static boolean keyList(HttpExchange exchange) {
    return exchange.access().config().acl().keyList();
  }

  private void answerOrBlock(
      HttpExchange exchange, CatalogRead read, ReadOptions options, boolean cached) {
    PublishedState published = published(read);
    if (options.index() > 0
        && read.index(published.snapshot(), exchange.grant().effective()) <= options.index()) {
      withLeader(
          exchange,
          read,
          options,
          now ->
              new BlockingQuery(this, catalog, loop, exchange, read, options)
                  .start(now.snapshot(), jitter(options)));
    } else {
      answer(exchange, read, options, cached);
    }
  }

  /**
   * The published state with the data of the read. That data may have been evicted since it was
   * fetched.
   */
  private PublishedState published(CatalogRead read) {
    PublishedState published = catalog.published(read.topics());
    if (published == null) {
      throw isDenied(read)
          ? HttpProblem.denied(
              "the DNS token of the other datacenter has lost its permissions; correct"
                  + " acl.tokens.dns on the servers there")
          : new HttpProblem(429, "read refused: this agent's cache is full; retry later");
    }
    return published;
  }

  /**
   * Answers with the newest state.
   *
   * @param cached whether the data was on this agent before the client asked for it
   */
  void answer(HttpExchange exchange, CatalogRead read, ReadOptions options, boolean cached) {
    // An agent that caches the catalog has compared the age when it chose not to forward the read.
    if (options.isTooStale(catalog) && !cachesCatalog()) {
      exchange.afterOnLoop(
          lease.confirm(), () -> answer(exchange, read, options.fromLeader(), cached));
      return;
    }
    withLeader(exchange, read, options, now -> answer(exchange, read, options, cached, now));
  }

  private void answer(
      HttpExchange exchange,
      CatalogRead read,
      ReadOptions options,
      boolean cached,
      PublishedState published) {
    authorize(exchange, read);
    Permissions permissions = exchange.grant().effective();
    String target = AnswerCache.target(exchange.request().uri());
    EncodedAnswer answer = cache.find(target, permissions);
    // A server has all data, so its first answer to a request counts as the miss.
    boolean hit = cached && (answer != null || cachesCatalog());
    if (answer == null || !answer.isValidFor(published.snapshot())) {
      List<Requirement> unfiltered = read.unfiltered(keyList(exchange));
      answer =
          new EncodedAnswer(read, options, published.snapshot(), permissions, unfiltered, cluster);
      cache.put(target, permissions, answer);
    }
    if (!hasCapacityFor(answer.content())) {
      throw new HttpProblem(
          429, "read refused: the agent is already sending too many large answers; retry later");
    }
    send(exchange, answer, published, hit);
  }

  /** Whether an answer of that size fits into the memory for answers. */
  private boolean hasCapacityFor(ResponseContent content) {
    int size = content.bytes().length;
    return size <= HttpLimits.UNCOUNTED_ANSWER
        || bytesInFlight + size <= HttpLimits.ANSWERS_IN_FLIGHT;
  }

  private void send(
      HttpExchange exchange, EncodedAnswer answer, PublishedState published, boolean cached) {
    Request request = exchange.request();
    if (!answer.topics().isEmpty()) {
      EmptyAnswers.check(exchange, catalog, answer.topics().getFirst(), answer.emptied());
    }
    if (answer.isFiltered()) {
      exchange.markFiltered();
    }
    int size = answer.content().bytes().length;
    if (answer.consistency() == ReadOptions.Consistency.CACHED) {
      long age = catalog.ageMillis().orElseGet(catalog::lastContactMillis);
      ResponseWriter.describeCached(request.response(), cached, age);
    }
    Future<Void> received = answer.send(request, published, catalog.lastContactMillis());
    if (size > HttpLimits.UNCOUNTED_ANSWER) {
      bytesInFlight += size;
      received.onComplete(ignored -> bytesInFlight -= size);
    }
  }

  /** A read may meet an election after its confirmation, above all at the end of a long wait. */
  private void withLeader(
      HttpExchange exchange, CatalogRead read, ReadOptions options, Consumer<PublishedState> then) {
    PublishedState published = published(read);
    if (mayAnswer(published, options.consistency())) {
      then.accept(published);
      return;
    }
    exchange.afterOnLoop(
        lease.confirm(),
        () -> {
          PublishedState later = published(read);
          if (!mayAnswer(later, options.consistency())) {
            throw HttpProblem.noLeader();
          }
          then.accept(later);
        });
  }

  /** Without a known leader, only clients that accept stale data are answered. */
  private boolean mayAnswer(
      PublishedState published, ReadOptions.@Nullable Consistency consistency) {
    return published.knownLeader()
        || consistency == ReadOptions.Consistency.STALE
        || (consistency == ReadOptions.Consistency.CACHED && cachesCatalog());
  }

  private long jitter(ReadOptions options) {
    long max = options.maxWait().toMillis() / HttpLimits.WAIT_JITTER_DIVISOR;
    return max == 0 ? 0 : random.nextLong(max);
  }
}
