package io.discovery.acceptance.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The network for processes that may not create namespaces: servers on the loopback reach each
 * other through proxies. TCP turns losses into delays, and so do the proxies: they hold data that
 * would be lost until the direction works again, or for the time of a retransmission.
 */
final class Proxies implements Network {
  /** Minimum time before TCP retransmits a packet, ns. */
  private static final long AGAIN_NANOS = 200_000_000L;

  private final int slots;
  private final List<Relay> relays = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private Losses losses = Losses.NONE;

  Proxies(int slots) {
    this.slots = slots;
  }

  @Override
  public String address(int slot) {
    return "127.0.1." + slot;
  }

  @Override
  public String bound(int slot) {
    return "127.0.0." + slot;
  }

  @Override
  public void open(int slot, int server, int http, int dns) {
    relays.add(
        new Relay(
            new InetSocketAddress(address(slot), server),
            accepted -> upstream(accepted, slot, new InetSocketAddress(bound(slot), server))));
  }

  /** A server connects from its own address; the receiver sees the advertised one. */
  private Relay.Upstream upstream(SocketChannel accepted, int to, InetSocketAddress there)
      throws IOException {
    String caller = ((InetSocketAddress) accepted.getRemoteAddress()).getAddress().getHostAddress();
    for (int from = 1; from <= slots; from++) {
      if (caller.equals(bound(from))) {
        Losses.Link way = new Losses.Link(from, to);
        Losses.Link back = new Losses.Link(to, from);
        SocketChannel socket = SocketChannel.open().bind(new InetSocketAddress(address(from), 0));
        socket.connect(there);
        return new Relay.Upstream(socket, () -> pass(way), () -> pass(back));
      }
    }
    throw new IOException("no server has the address " + caller);
  }

  private void pass(Losses.Link way) throws InterruptedException {
    lock.lock();
    try {
      while (lost(way)) {
        if (losses.percent().getOrDefault(way, 0) == Losses.ALL) {
          changed.await();
        } else {
          var _ = changed.awaitNanos(AGAIN_NANOS);
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean lost(Losses.Link way) {
    return ThreadLocalRandom.current().nextInt(Losses.ALL) < losses.percent().getOrDefault(way, 0);
  }

  @Override
  public void lose(Losses now) {
    lock.lock();
    try {
      losses = now;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    relays.forEach(Relay::close);
  }
}
