package io.discovery.agent.dns;

import io.discovery.catalog.Topic;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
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
   * @param topic to fetch first; null to forward the query to another name server
   * @param send gets the response, on an unspecified thread; it must not keep the buffer
   */
  void add(
      ByteBuffer query, @Nullable Topic topic, Transport transport, Consumer<ByteBuffer> send) {
    if (topic == null) {
      forward(copy(query), transport, send);
      return;
    }
    if (waiting.incrementAndGet() > MAX_WAITING) {
      waiting.decrementAndGet();
      counters.dropped(transport);
      return;
    }
    await(copy(query), topic, transport, send, System.nanoTime() + TIMEOUT_NANOS);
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

  private void await(
      byte[] query, Topic topic, Transport transport, Consumer<ByteBuffer> send, long until) {
    var _ =
        catalog
            .fetch(topic)
            .toCompletableFuture()
            .orTimeout(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS)
            .whenComplete(
                (_, failure) -> fetched(query, topic, failure == null, transport, send, until));
  }

  /**
   * Answers after a fetch. The answer may lead to another name that must be fetched, too.
   *
   * @param fetched whether the fetch succeeded. If the topic is still not shown after that, its
   *     data is too old, and another fetch would not return newer data
   */
  private void fetched(
      byte[] query,
      Topic topic,
      boolean fetched,
      Transport transport,
      Consumer<ByteBuffer> send,
      long until) {
    Topic next = null;
    int length = 0;
    synchronized (responder) {
      if (fetched) {
        length =
            responder.respond(
                catalog, ByteBuffer.wrap(query), answer.clear(), transport, System.nanoTime());
        next = length == DnsResponder.DEFERRED ? responder.awaited() : null;
      }
      if (!fetched || topic.equals(next)) {
        next = null;
        // Another name server may know the name of an address.
        length =
            topic instanceof Topic.OfAddress && forwards()
                ? DnsResponder.FOREIGN
                : responder.fail(ByteBuffer.wrap(query), answer.clear(), transport);
      }
      if (length > 0) {
        counters.answered(transport, answer.flip());
        send.accept(answer);
      }
    }
    if (next != null) {
      await(query, next, transport, send, until);
      return;
    }
    waiting.decrementAndGet();
    if (length == DnsResponder.FOREIGN) {
      forward(query, transport, send);
    }
  }
}
