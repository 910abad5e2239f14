package io.discovery.agent.dns;

import io.discovery.catalog.Topic;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.RegistrySource;
import io.discovery.dns.Transport;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Queries that cannot be answered immediately, because a topic must be fetched first (on a client
 * agent, the first query for a name) or because another name server has to answer. Any thread may
 * call the methods; none of them blocks.
 */
final class DeferredQueries {
  /**
   * Maximum number of waiting queries, half a kilobyte each. Further queries are dropped; clients
   * repeat them.
   */
  private static final int MAX_WAITING = 1_024;

  /** Less than the timeout after which resolvers try another server, ns. */
  private static final long TIMEOUT_NANOS = 2_000_000_000L;

  /** Longest wait for a datacenter that a prepared query can skip, ns. */
  private static final long DISPENSABLE_NANOS = 1_000_000_000L;

  /** A query, and until when it waits, ns. */
  private record Waiting(
      byte[] bytes,
      @Nullable InetAddress client,
      Transport transport,
      Consumer<ByteBuffer> send,
      long until) {
    Waiting withoutClient() {
      return new Waiting(bytes, null, transport, send, until);
    }
  }

  private final DnsCatalog catalog;
  private final DnsResponder responder;
  private final ByteBuffer answer = ByteBuffer.allocate(DnsResponder.MAX_TCP);
  private final AtomicInteger waiting = new AtomicInteger();
  private final DnsCounters counters;
  private final Forwarder forwarder;

  /**
   * @param forwarder for names outside of our domains
   */
  DeferredQueries(
      DnsCatalog catalog, DnsSettings settings, DnsCounters counters, Forwarder forwarder) {
    this.counters = counters;
    this.forwarder = forwarder;
    this.catalog = catalog;
    responder = new DnsResponder(settings, forwarder.isOn());
  }

  /** Returns whether other name servers are configured. */
  boolean forwards() {
    return forwarder.isOn();
  }

  /**
   * Answers a query later.
   *
   * @param query copied by this method
   * @param awaiting has just deferred the query; null to forward it to another name server
   * @param send gets the response, on an unspecified thread; it must not keep the buffer
   */
  void add(
      ByteBuffer query,
      @Nullable DnsResponder awaiting,
      InetAddress client,
      Transport transport,
      Consumer<ByteBuffer> send) {
    Topic topic = awaiting == null ? null : awaiting.awaited();
    if (awaiting == null || topic == null) {
      forward(copy(query), transport, send);
      return;
    }
    if (waiting.incrementAndGet() > MAX_WAITING) {
      waiting.decrementAndGet();
      counters.dropped(transport);
      return;
    }
    Waiting added =
        new Waiting(copy(query), client, transport, send, System.nanoTime() + TIMEOUT_NANOS);
    await(added, catalog, topic, awaiting.awaitedIsDispensable());
  }

  private static byte[] copy(ByteBuffer query) {
    byte[] copy = new byte[query.remaining()];
    query.get(copy);
    return copy;
  }

  private void forward(byte[] query, Transport transport, Consumer<ByteBuffer> send) {
    boolean taken =
        forwarder.ask(
            query,
            transport,
            response -> {
              if (response == null) {
                fail(query, transport, send);
              } else {
                counters.answered(transport, response);
                send.accept(response);
              }
            });
    if (!taken) {
      counters.dropped(transport);
    }
  }

  private void fail(byte[] query, Transport transport, Consumer<ByteBuffer> send) {
    synchronized (responder) {
      int length = responder.fail(ByteBuffer.wrap(query), answer.clear(), transport);
      if (length > 0) {
        counters.answered(transport, answer.flip());
        send.accept(answer);
      }
    }
  }

  private void await(Waiting query, RegistrySource source, Topic topic, boolean dispensable) {
    long left = Math.max(0, query.until() - System.nanoTime());
    var _ =
        catalog
            .fetch(topic)
            .toCompletableFuture()
            .orTimeout(dispensable ? Math.min(left, DISPENSABLE_NANOS) : left, TimeUnit.NANOSECONDS)
            .whenComplete(
                (_, failure) -> {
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
   * @param fetched whether the fetch succeeded. If the topic is still not shown after that, its
   *     data is too old, and another fetch would not return newer data
   */
  private void fetched(Waiting query, RegistrySource source, Topic topic, boolean fetched) {
    Transport transport = query.transport();
    Topic next = null;
    boolean dispensable = false;
    int length = 0;
    synchronized (responder) {
      if (fetched) {
        length =
            responder.respond(
                source,
                ByteBuffer.wrap(query.bytes()),
                answer.clear(),
                transport,
                System.nanoTime(),
                query.client());
        next = length == DnsResponder.DEFERRED ? responder.awaited() : null;
        dispensable = responder.awaitedIsDispensable();
      }
      if (!fetched || topic.equals(next)) {
        next = null;
        // Another name server may know the name of an address.
        length =
            topic instanceof Topic.OfAddress && forwards()
                ? DnsResponder.FOREIGN
                : responder.fail(ByteBuffer.wrap(query.bytes()), answer.clear(), transport);
      }
      if (length > 0) {
        counters.answered(transport, answer.flip());
        query.send().accept(answer);
      }
    }
    if (next != null) {
      await(query, source, next, dispensable);
      return;
    }
    waiting.decrementAndGet();
    if (length == DnsResponder.FOREIGN) {
      forward(query.bytes(), transport, query.send());
    }
  }
}
