package io.discovery.agent.dns;

import io.discovery.dns.transfer.NotifySchedule;
import io.discovery.dns.transfer.TransferResponder;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.os.RefusalLog;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Header;
import org.xbill.DNS.Rcode;

/** Sends NOTIFY to secondary servers while this server leads, on a thread of its own. */
final class ZoneNotifier implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** Time between two looks at the serial and at answers. */
  private static final Duration TICK = Duration.ofMillis(200);

  private final TransferResponder responder;
  private final LongSupplier index;
  private final BooleanSupplier leads;
  private final List<Target> targets = new ArrayList<>();
  private final RefusalLog failures = new RefusalLog(LOG, "dns notify not confirmed");
  private final Loop loop = Scheduler.SYSTEM.loop("dns-notify", this::tick);
  private volatile List<InetAddress> own = List.of();

  /** One zone on one secondary. */
  private static final class Target {
    final InetSocketAddress address;
    final @Nullable TsigKey key;
    final int zone;
    final NotifySchedule schedule = new NotifySchedule();

    /** Open while the last message has no answer. */
    @Nullable DatagramChannel channel;

    int id;

    Target(InetSocketAddress address, @Nullable TsigKey key, int zone) {
      this.address = address;
      this.key = key;
      this.zone = zone;
    }
  }

  /**
   * @param index of the zones; negative while it is unknown
   */
  ZoneNotifier(
      TransferResponder responder,
      TransferSettings settings,
      LongSupplier index,
      BooleanSupplier leads) {
    this.responder = responder;
    this.index = index;
    this.leads = leads;
    for (TransferSettings.Secondary each : settings.secondaries()) {
      InetAddress address = each.notifyAt();
      for (int zone = 0; address != null && zone < responder.zones(); zone++) {
        targets.add(
            new Target(new InetSocketAddress(address, each.notifyPort()), each.key(), zone));
      }
    }
  }

  void start(List<InetAddress> ownAddresses) {
    own = ownAddresses;
    loop.wake();
  }

  private Duration tick() {
    long current = index.getAsLong();
    boolean sends = current >= 0 && leads.getAsBoolean();
    for (Target target : targets) {
      try {
        receive(target);
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (sends && target.schedule.due(now, current)) {
          send(target);
        }
      } catch (PortUnreachableException e) {
        disconnect(target);
        failed(
            target,
            "nothing listens on the secondary's port; start the secondary, or correct"
                + " zone_transfer.secondaries");
      } catch (IOException | RuntimeException e) {
        // The other secondaries must still be told.
        disconnect(target);
        failed(target, e + "; check the secondary's address and port in zone_transfer.secondaries");
      }
    }
    return TICK;
  }

  private void send(Target target) throws IOException {
    if (target.channel != null) {
      disconnect(target);
      failed(
          target, "no answer; check that the secondary is running and that no firewall blocks it");
    }
    DatagramChannel channel = DatagramChannel.open();
    target.channel = channel;
    channel.configureBlocking(false);
    channel.bind(source(own, target.address.getAddress())).connect(target.address);
    target.id = ThreadLocalRandom.current().nextInt(1 << Short.SIZE);
    channel.write(
        ByteBuffer.wrap(
            responder.notification(
                target.zone, target.id, target.key, ZoneTransfers.nowSeconds())));
  }

  /** A secondary accepts NOTIFY only from an address that it transfers from; null: any. */
  private static @Nullable InetSocketAddress source(List<InetAddress> own, InetAddress to) {
    for (InetAddress each : own) {
      if (each.getClass() == to.getClass() && each.isLoopbackAddress() == to.isLoopbackAddress()) {
        return new InetSocketAddress(each, 0);
      }
    }
    return null;
  }

  private void receive(Target target) throws IOException {
    DatagramChannel channel = target.channel;
    if (channel == null) {
      return;
    }
    ByteBuffer header = ByteBuffer.allocate(Header.LENGTH);
    if (channel.read(header) < Header.LENGTH) {
      return;
    }
    Header answer = new Header(header.array());
    if (answer.getID() != target.id) {
      return;
    }
    disconnect(target);
    target.schedule.answered();
    int code = answer.getRcode();
    // A secondary may have only one of the zones; the first is the main one.
    if (code != Rcode.NOERROR && target.zone == 0) {
      failed(
          target,
          "the secondary answered with response code "
              + code
              + "; check that the secondary has the zone, lists this server as a primary and has"
              + " the same TSIG key");
    }
  }

  private void failed(Target target, String why) {
    failures.add(target.address.getAddress().getHostAddress(), why);
  }

  private static void disconnect(Target target) {
    DatagramChannel channel = target.channel;
    target.channel = null;
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // The descriptor is released nevertheless.
    }
  }

  @Override
  public void close() {
    loop.close();
    var _ = loop.ended().thenRun(() -> targets.forEach(ZoneNotifier::disconnect));
  }
}
