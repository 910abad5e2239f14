package io.discovery.agent.dns;

import io.discovery.dns.DnsSettings;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves DNS on UDP and TCP, on one port of one or several addresses.
 *
 * <p>{@link #start} and {@link #close} are for one thread that may block, not an event loop.
 */
public final class DnsServer implements MetricValues.Source, AutoCloseable {
  private final Vertx vertx;
  private final List<InetAddress> addresses;
  private final int port;
  private final DnsCatalog catalog;
  private final DeferredQueries deferred;
  private final DnsSettings settings;
  private final DnsCounters counters = new DnsCounters();
  private final List<UdpListener> datagrams = new ArrayList<>();
  private final List<TcpListener> streams = new ArrayList<>();
  private @Nullable ZoneTransfers transfers;

  /**
   * Creates a server that does not listen yet.
   *
   * @param addresses to listen on, IPv4 or IPv6
   * @param port for UDP and TCP; 0 for any free port, a different one for each
   * @param catalog read for each query, on the thread of the listener
   * @param nameServers for names outside of our domains, in the order in which they are tried
   */
  public DnsServer(
      Vertx vertx,
      List<InetAddress> addresses,
      int port,
      DnsCatalog catalog,
      DnsSettings settings,
      List<InetSocketAddress> nameServers) {
    this.vertx = vertx;
    this.addresses = List.copyOf(addresses);
    this.port = port;
    this.catalog = catalog;
    deferred =
        new DeferredQueries(
            Scheduler.SYSTEM, catalog, settings, counters, new Forwarder(nameServers));
    this.settings = settings;
  }

  /** Sets the clients whose queries are forwarded; without this call, only those on loopback. */
  public void recurseFor(Predicate<InetAddress> clients) {
    deferred.recurseFor(clients);
  }

  /** Also serves secondary name servers. Called before {@link #start}. */
  public void serve(ZoneTransfers secondaries) {
    transfers = secondaries;
    deferred.accept(secondaries.keys());
  }

  /**
   * Binds all sockets and starts to answer. If one cannot be bound, all are closed.
   *
   * @throws java.net.BindException with protocol, address and port
   * @throws IOException if a socket cannot be created
   */
  public void start() throws IOException {
    start(new UdpSockets());
  }

  /** Like {@link #start()}, with sockets in which queries may already wait. */
  public void start(UdpSockets sockets) throws IOException {
    ListenerContext shared = new ListenerContext(catalog, settings, counters, deferred, transfers);
    try (sockets) {
      for (InetAddress address : addresses) {
        InetSocketAddress at = new InetSocketAddress(address, port);
        datagrams.add(new UdpListener(sockets.take(at), shared));
        streams.add(TcpListener.bind(vertx, at, shared, TcpListener.IDLE_MILLIS));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
    datagrams.forEach(UdpListener::start);
    if (transfers != null) {
      transfers.start(addresses);
    }
  }

  /** Addresses for UDP, with the actual ports. */
  public List<InetSocketAddress> udpAddresses() {
    return datagrams.stream().map(UdpListener::address).toList();
  }

  /** Addresses for TCP, with the actual ports. */
  public List<InetSocketAddress> tcpAddresses() {
    return streams.stream().map(TcpListener::address).toList();
  }

  @Override
  public void collect(MetricValues metrics) {
    counters.collect(metrics);
  }

  /** Closes all sockets; returns after the threads of this server have ended. */
  @Override
  public void close() {
    datagrams.forEach(UdpListener::close);
    streams.forEach(TcpListener::close);
    if (transfers != null) {
      transfers.close();
    }
    datagrams.clear();
    streams.clear();
  }
}
