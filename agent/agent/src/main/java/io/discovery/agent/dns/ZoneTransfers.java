package io.discovery.agent.dns;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
import io.discovery.dns.ZoneContent;
import io.discovery.dns.transfer.TransferRequest;
import io.discovery.dns.transfer.TransferResponder;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.os.RefusalLog;
import io.discovery.runtime.Threads;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves secondary name servers. It exists only on a server with {@code zone_transfer}. Listeners
 * show it each query first; whole zones are written on its own threads. Any thread.
 */
public final class ZoneTransfers implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** Most transfers at once: one for each zone. More would take processors from queries. */
  private static final int THREADS = 2;

  /** Most transfers that wait. Further ones fail, and the secondary asks another server. */
  private static final int MAX_WAITING = 64;

  private final TransferResponder responder;
  private final List<TsigKey> keys;
  private final DnsCatalog catalog;
  private final Supplier<Snapshot> state;

  /** A small topic, which is available as soon as all are. */
  private final Topic servers;

  private final ZoneNotifier notifier;
  private final RefusalLog refusals = new RefusalLog(LOG, "zone transfer refused");
  private final ExecutorService threads = Threads.pool("dns-transfer", THREADS, MAX_WAITING);

  /**
   * Sends nothing yet.
   *
   * @param catalog what DNS may show
   * @param state the published state, for the serial
   * @param leads whether this server is the leader, which alone sends NOTIFY
   */
  public ZoneTransfers(
      DnsSettings dns,
      TransferSettings settings,
      DnsCatalog catalog,
      Supplier<Snapshot> state,
      BooleanSupplier leads) {
    this.responder = new TransferResponder(dns, settings);
    this.keys = settings.keys();
    this.catalog = catalog;
    this.state = state;
    servers = new Topic.OfService(dns.serverService());
    notifier = new ZoneNotifier(responder, settings, this::index, leads);
  }

  /** The keys of the secondaries, with which other queries may be signed, too. */
  List<TsigKey> keys() {
    return keys;
  }

  /** Starts to send NOTIFY from the addresses on which DNS listens. */
  void start(List<InetAddress> addresses) {
    notifier.start(addresses);
  }

  /** The index of the zones; -1 until this server has caught up with its cluster. */
  private long index() {
    if (catalog.registry(servers) == null) {
      var _ = catalog.fetch(servers);
      return -1;
    }
    return ZoneContent.index(state.get());
  }

  /** Returns the answer to a datagram; null if it is not the query of a secondary. */
  byte @Nullable [] answer(ByteBuffer query, InetAddress client) {
    TransferRequest request = read(query, client, Transport.UDP);
    return request == null ? null : brief(request, index());
  }

  /**
   * Answers a query of a stream, now or later.
   *
   * @param send completes when a message has been written; fails if the connection is closed
   * @return false if it is not the query of a secondary
   */
  boolean answer(
      ByteBuffer query, InetAddress client, Function<byte[], CompletableFuture<?>> send) {
    TransferRequest request = read(query, client, Transport.TCP);
    if (request == null) {
      return false;
    }
    long index = index();
    if (index < 0 || !request.needsZone((int) index)) {
      var _ = send.apply(brief(request, index));
      return true;
    }
    try {
      threads.execute(() -> transfer(request, client, send));
    } catch (RejectedExecutionException e) {
      refused(
          client,
          MAX_WAITING
              + " transfers are already waiting; check for a secondary that is slow or requests too"
              + " many transfers");
      var _ = send.apply(request.failure());
    }
    return true;
  }

  private @Nullable TransferRequest read(ByteBuffer query, InetAddress client, Transport over) {
    TransferRequest request = responder.read(query, client, over, nowSeconds());
    if (request != null && !request.refusal().isEmpty()) {
      refused(client, request.refusal());
    }
    return request;
  }

  static long nowSeconds() {
    return Instant.now().getEpochSecond();
  }

  private synchronized void refused(InetAddress client, String why) {
    refusals.add(client.getHostAddress(), why);
  }

  private static byte[] brief(TransferRequest request, long index) {
    return index < 0 ? request.failure() : request.brief((int) index);
  }

  private void transfer(
      TransferRequest request, InetAddress client, Function<byte[], CompletableFuture<?>> send) {
    // In this order: content that is newer than its serial is only transferred once more, but a
    // secondary would keep content that is older.
    int serial = (int) ZoneContent.index(state.get());
    Registry visible = catalog.registry(new Topic.Everything());
    if (visible == null || !request.needsZone(serial)) {
      var _ = send.apply(request.failure());
      return;
    }
    String what = "zone=" + request.zone() + " address=" + client.getHostAddress();
    try {
      request.transfer(
          visible,
          serial,
          message -> {
            var _ =
                send.apply(message)
                    .orTimeout(TcpListener.IDLE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
          });
      LOG.log(
          Level.DEBUG, "zone transferred " + what + " serial=" + Integer.toUnsignedString(serial));
    } catch (CompletionException e) {
      refused(
          client,
          "the transfer of the zone "
              + request.zone()
              + " began, but the client did not read it to the end; check the client's log");
    }
  }

  @Override
  public void close() {
    notifier.close();
    threads.shutdownNow();
  }
}
