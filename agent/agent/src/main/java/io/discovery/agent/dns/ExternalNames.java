package io.discovery.agent.dns;

import io.discovery.dns.PartialAnswer;
import io.discovery.dns.PartialAnswer.Missing;
import io.discovery.dns.Transport;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.os.RefusalLog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Completes answers with the addresses of names outside of our domains, from the recursors. Any
 * thread may call it; it does not block.
 *
 * <p>Results are cached, and renewed in the background while clients use them. Failures are cached,
 * too. So only the first queries for a name wait, even if a recursor is slow or dead. Whenever a
 * limit is reached, the answer is sent with the addresses that are known.
 */
final class ExternalNames {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** Long enough for the second recursor, and shorter than the 5 seconds of the C library. */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Most cached results; the one that was used longest ago is dropped. */
  private static final int MAX_CACHED = 4_096;

  /** Most lookups at once, which leaves three quarters of the forwarder to other queries. */
  static final int MAX_PENDING = 256;

  /** Memory of the answers that wait, in bytes. */
  private static final int MAX_WAITING_BYTES = 1 << 20;

  /** Approximate memory of a waiting answer besides its message, in bytes. */
  private static final int OVERHEAD = 1_024;

  /** Bounds of the time for which addresses are cached, whatever their TTL is, s. */
  private static final int MIN_SECONDS = 1;

  private static final int MAX_SECONDS = 30;

  /** How long it is cached that a name has no address, s. */
  private static final int NEGATIVE_SECONDS = 5;

  /** How long a failure is cached, s: longer than the next lookup with several dead recursors. */
  private static final int FAILURE_SECONDS = 10;

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A result, and when it was received, is renewed and expires, ns. */
  private record Cached(List<ResourceRecord> records, long at, long renewAt, long expiresAt) {}

  private final Forwarder forwarder;
  private final LongSupplier clock;
  private final Duration timeout;
  private final Semaphore waitingBytes = new Semaphore(MAX_WAITING_BYTES);
  private final LinkedHashMap<Missing, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Missing, CompletableFuture<?>> pending = new HashMap<>();
  private final RefusalLog failures = new RefusalLog(LOG, "host name not resolved");

  /**
   * @param clock monotonic, ns
   * @param timeout longest wait of an answer
   */
  ExternalNames(Forwarder forwarder, LongSupplier clock, Duration timeout) {
    this.forwarder = forwarder;
    this.clock = clock;
    this.timeout = timeout;
  }

  /** Sends the completed answer, now or on an unspecified thread. */
  void complete(PartialAnswer answer, Consumer<ByteBuffer> send) {
    long now = clock.getAsLong();
    List<CompletableFuture<?>> awaited = new ArrayList<>();
    for (Missing each : answer.missing()) {
      CompletableFuture<?> lookup = require(each, now);
      if (lookup != null) {
        awaited.add(lookup);
      }
    }
    int size = OVERHEAD + answer.length();
    if (awaited.isEmpty() || !waitingBytes.tryAcquire(size)) {
      send(answer, now, send);
      return;
    }
    var _ =
        CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new))
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete((_, _) -> {
              waitingBytes.release(size);
              send(answer, now, send);
            });
  }

  private void send(PartialAnswer answer, long askedAt, Consumer<ByteBuffer> send) {
    send.accept(ByteBuffer.wrap(answer.complete(each -> known(each, askedAt), System.nanoTime())));
  }

  /** Starts a lookup if one is due, and returns it if there is no result without it. */
  private synchronized @Nullable CompletableFuture<?> require(Missing question, long now) {
    Cached cached = valid(question, now);
    if (cached != null && now - cached.renewAt < 0) {
      return null;
    }
    CompletableFuture<?> lookup = pending.get(question);
    if (lookup == null && pending.size() < MAX_PENDING) {
      CompletableFuture<@Nullable Void> started = new CompletableFuture<>();
      if (ask(question, Transport.UDP, started)) {
        pending.put(question, started);
        lookup = started;
      }
    }
    return cached == null ? lookup : null;
  }

  private boolean ask(Missing question, Transport over, CompletableFuture<@Nullable Void> done) {
    return forwarder.ask(
        AddressMessages.query(question),
        over,
        response -> {
          boolean repeat = over == Transport.UDP && AddressMessages.isTruncated(response);
          if (!repeat || !ask(question, Transport.TCP, done)) {
            store(question, AddressMessages.records(question, response));
            done.complete(null);
          }
        });
  }

  private synchronized void store(Missing question, @Nullable List<ResourceRecord> records) {
    long now = clock.getAsLong();
    pending.remove(question);
    cache.put(question, records == null ? failed(question, now) : received(records, now));
    if (cache.size() > MAX_CACHED) {
      cache.pollFirstEntry();
    }
  }

  private static Cached received(List<ResourceRecord> records, long now) {
    int ttl = records.stream().mapToInt(ResourceRecord::ttlSeconds).min().orElse(NEGATIVE_SECONDS);
    boolean found = !records.isEmpty() && records.getLast().data() instanceof RecordData.Address;
    long nanos = Math.clamp(ttl, MIN_SECONDS, found ? MAX_SECONDS : NEGATIVE_SECONDS) * SECOND;
    return new Cached(records, now, now + nanos / 2, now + nanos);
  }

  /** Addresses that have not expired stay. The next lookup is due after a second. */
  private Cached failed(Missing question, long now) {
    failures.add(
        "recursors",
        "no recursor has answered for "
            + question.name()
            + ", so DNS answers omit the address of that host; check the recursors");
    Cached old = valid(question, now);
    return old == null || old.records.isEmpty()
        ? new Cached(List.of(), now, now + SECOND, now + FAILURE_SECONDS * SECOND)
        : new Cached(old.records, old.at, now + SECOND, old.expiresAt);
  }

  private @Nullable Cached valid(Missing question, long at) {
    Cached cached = cache.get(question);
    return cached != null && at - cached.expiresAt < 0 ? cached : null;
  }

  /** The records that were valid when the client asked, or are newer, with the rest of the TTL. */
  private synchronized List<ResourceRecord> known(Missing question, long askedAt) {
    Cached cached = valid(question, askedAt);
    if (cached == null) {
      return List.of();
    }
    int age = (int) ((clock.getAsLong() - cached.at) / SECOND);
    return cached.records.stream()
        .map(r -> new ResourceRecord(r.owner(), Math.max(0, r.ttlSeconds() - age), r.data()))
        .toList();
  }
}
