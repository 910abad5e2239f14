package io.discovery.agent.dns;

import static java.util.Objects.requireNonNull;

import io.discovery.catalog.Topic;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.PartialAnswer;
import io.discovery.dns.RegistrySource;
import io.discovery.dns.Transport;
import io.discovery.dns.transfer.SignedQuery;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.os.RefusalLog;
import io.discovery.runtime.Scheduler;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Queries that cannot be answered immediately, because a topic must be fetched first (on a client
 * agent, the first query for a name) or because another name server has to answer all or a part of
 * them. Signed queries take the same way, which keeps their cost out of the listeners. Any thread
 * may call the methods; none of them blocks.
 */
public final class DeferredQueries {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /**
   * Maximum number of waiting queries, half a kilobyte each. Further queries are dropped; clients
   * repeat them.
   */
  private static final int MAX_WAITING = 1_024;

  /** Less than the timeout after which resolvers try another server, ns. */
  private static final long TIMEOUT_NANOS = 2_000_000_000L;

  /** Longest wait for a datacenter that a prepared query can skip, ns. */
  private static final long DISPENSABLE_NANOS = 1_000_000_000L;

  /** The flag RA, in the fourth byte of a message. */
  private static final int RECURSION_AVAILABLE = 0x80;

  /**
   * A query, and until when it waits, ns.
   *
   * @param client the sender, or null if the answer is not to depend on it
   */
  private record Waiting(
      byte[] bytes,
      InetAddress sender,
      @Nullable InetAddress client,
      Transport transport,
      Consumer<ByteBuffer> send,
      long until) {
    Waiting withoutClient() {
      return new Waiting(bytes, sender, null, transport, send, until);
    }
  }

  private final Scheduler scheduler;
  private final DnsCatalog catalog;
  private final DnsResponder responder;
  private final ByteBuffer answer = ByteBuffer.allocate(DnsResponder.MAX_TCP);
  private final AtomicInteger waiting = new AtomicInteger();
  private final DnsCounters counters;
  private final Forwarder forwarder;

  /** Null without other name servers. */
  private final @Nullable ExternalNames external;

  private final RefusalLog refusals = new RefusalLog(LOG, "signed dns query refused");
  private volatile List<TsigKey> keys = List.of();
  private final RefusalLog strangers = new RefusalLog(LOG, "recursion refused");
  private volatile Predicate<InetAddress> mayRecurse = InetAddress::isLoopbackAddress;

  /**
   * @param forwarder for names outside of our domains
   */
  DeferredQueries(
      Scheduler scheduler,
      DnsCatalog catalog,
      DnsSettings settings,
      DnsCounters counters,
      Forwarder forwarder) {
    this.scheduler = scheduler;
    this.counters = counters;
    this.forwarder = forwarder;
    this.catalog = catalog;
    responder = new DnsResponder(settings, forwarder.isOn());
    external =
        forwarder.isOn()
            ? new ExternalNames(forwarder, scheduler::nanos, ExternalNames.TIMEOUT)
            : null;
  }

  /** Creates one without other name servers. */
  public DeferredQueries(Scheduler scheduler, DnsCatalog catalog, DnsSettings settings) {
    this(scheduler, catalog, settings, new DnsCounters(), new Forwarder(List.of()));
  }

  /** Sets the keys with which queries may be signed. */
  void accept(List<TsigKey> known) {
    keys = known;
  }

  /** Sets the clients whose queries are forwarded. */
  void recurseFor(Predicate<InetAddress> clients) {
    mayRecurse = clients;
  }

  /** Returns whether other name servers are configured. */
  boolean forwards() {
    return forwarder.isOn();
  }

  /**
   * Answers a query later.
   *
   * @param query copied by this method
   * @param reason what {@code from} has just returned for the query instead of a length
   * @param send gets the response, on an unspecified thread; it must not keep the buffer
   */
  public void add(
      ByteBuffer query,
      int reason,
      DnsResponder from,
      InetAddress client,
      Transport transport,
      Consumer<ByteBuffer> send) {
    Consumer<ByteBuffer> counted =
        response -> {
          counters.answered(transport, response);
          send.accept(response);
        };
    Waiting added =
        new Waiting(
            copy(query), client, client, transport, counted, scheduler.nanos() + TIMEOUT_NANOS);
    switch (reason) {
      case DnsResponder.FOREIGN -> forward(added);
      case DnsResponder.PARTIAL -> requireNonNull(external).complete(from.partial(), counted);
      case DnsResponder.SIGNED -> verify(added, client);
      default -> {
        if (admit(added)) {
          await(added, catalog, requireNonNull(from.awaited()), from.awaitedIsDispensable());
        }
      }
    }
  }

  private boolean admit(Waiting query) {
    if (waiting.incrementAndGet() <= MAX_WAITING) {
      return true;
    }
    waiting.decrementAndGet();
    counters.dropped(query.transport());
    return false;
  }

  private void verify(Waiting query, InetAddress client) {
    SignedQuery signed =
        new SignedQuery(query.bytes(), query.transport(), keys, ZoneTransfers.nowSeconds());
    byte[] unsigned = signed.unsigned();
    byte[] truncated = withoutRecords(unsigned, ResponseCode.NOERROR);
    Consumer<ByteBuffer> signing =
        response -> {
          byte[] message = signed.sign(copy(response), truncated, ZoneTransfers.nowSeconds());
          query.send().accept(ByteBuffer.wrap(message));
        };
    Waiting plain =
        new Waiting(unsigned, client, client, query.transport(), signing, query.until());
    if (signed.refusal().isEmpty()) {
      if (admit(plain)) {
        fetched(plain, catalog, null, true);
      }
    } else if (signed.hasUnknownKey() && isForeign(plain)) {
      // The recursor may know the key (RFC 8945 §5.5).
      forward(query);
    } else {
      synchronized (refusals) {
        refusals.add(client.getHostAddress(), signed.refusal());
      }
      fail(plain, signed.refusalCode());
    }
  }

  private boolean isForeign(Waiting query) {
    synchronized (responder) {
      return respond(query, catalog) == DnsResponder.FOREIGN;
    }
  }

  /** The caller holds the lock of the responder. */
  private int respond(Waiting query, RegistrySource source) {
    return responder.respond(
        source,
        ByteBuffer.wrap(query.bytes()),
        answer.clear(),
        query.transport(),
        scheduler.nanos(),
        query.client());
  }

  private static byte[] copy(ByteBuffer query) {
    byte[] copy = new byte[query.remaining()];
    query.get(copy);
    return copy;
  }

  private void refuseRecursion(Waiting query) {
    synchronized (strangers) {
      strangers.add(
          query.sender().getHostAddress(),
          "the client is neither a member nor in a network of this machine; to serve other"
              + " networks, see docs/integrate/dns.md");
    }
    byte[] refusal = withoutRecords(query.bytes(), ResponseCode.REFUSED);
    refusal[3] = (byte) (refusal[3] & ~RECURSION_AVAILABLE);
    query.send().accept(ByteBuffer.wrap(refusal));
  }

  private void forward(Waiting query) {
    if (!mayRecurse.test(query.sender())) {
      refuseRecursion(query);
      return;
    }
    boolean taken =
        forwarder.ask(
            query.bytes(),
            query.transport(),
            response -> {
              if (response == null) {
                fail(query, ResponseCode.SERVFAIL);
              } else {
                query.send().accept(response);
              }
            });
    if (!taken) {
      counters.dropped(query.transport());
    }
  }

  private void fail(Waiting query, int code) {
    query.send().accept(ByteBuffer.wrap(withoutRecords(query.bytes(), code)));
  }

  private byte[] withoutRecords(byte[] query, int code) {
    synchronized (responder) {
      return responder.withoutRecords(query, code);
    }
  }

  private void await(Waiting query, RegistrySource source, Topic topic, boolean dispensable) {
    long left = Math.max(0, query.until() - scheduler.nanos());
    var _ =
        scheduler
            .orTimeout(
                catalog.fetch(topic).toCompletableFuture(),
                Duration.ofNanos(dispensable ? Math.min(left, DISPENSABLE_NANOS) : left))
            .whenComplete((_, failure) -> {
              boolean omit = dispensable && source.registry(topic) == null;
              if (omit && topic instanceof Topic.Remote remote) {
                fetched(
                    query,
                    UnreachableDatacenterSource.of(source, remote.datacenter()),
                    topic,
                    true);
              } else if (omit && topic instanceof Topic.OfAddress) {
                fetched(query.withoutClient(), source, topic, true);
              } else {
                fetched(query, source, topic, failure == null);
              }
            });
  }

  /**
   * Answers after a fetch. The answer may lead to another name that must be fetched, too.
   *
   * @param topic null if nothing was fetched yet
   * @param fetched whether the fetch succeeded. If the topic is still not shown after that, its
   *     data is too old, and another fetch would not return newer data
   */
  private void fetched(
      Waiting query, RegistrySource source, @Nullable Topic topic, boolean fetched) {
    Topic next;
    boolean dispensable;
    PartialAnswer partial;
    int length;
    synchronized (responder) {
      length = fetched ? respond(query, source) : DnsResponder.DEFERRED;
      next = fetched && length == DnsResponder.DEFERRED ? responder.awaited() : null;
      dispensable = responder.awaitedIsDispensable();
      partial = length == DnsResponder.PARTIAL ? responder.partial() : null;
      if (length > 0) {
        query.send().accept(answer.flip());
      }
    }
    if (next != null && !next.equals(topic)) {
      await(query, source, next, dispensable);
      return;
    }
    waiting.decrementAndGet();
    boolean failed = length == DnsResponder.DEFERRED;
    if (partial != null) {
      requireNonNull(external).complete(partial, query.send());
    } else if (length == DnsResponder.FOREIGN
        // Another name server may know the name of an address.
        || (failed && topic instanceof Topic.OfAddress && forwards())) {
      forward(query);
    } else if (failed) {
      fail(query, ResponseCode.SERVFAIL);
    }
  }
}
