package io.discovery.tls;

import io.discovery.runtime.Threads;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the signatures and verifications of handshakes one at a time, never on an event loop. The
 * first step of a handshake takes some 10 ms with Puppet's keys, and thousands of agents connect at
 * once after a restart. So they wait for their turn, and a handshake that has begun ends before
 * another one begins. The listeners' limits of connections bound the queue. Any thread.
 */
final class HandshakeQueue {
  /** Most that a peer may send while it waits, bytes: several times the longest ClientHello. */
  private static final int MAX_WAITING_BYTES = 16 << 10;

  /** For all ports, of which each has one task here at most. */
  private static final Executor THREADS = Threads.pool("handshakes", 4, Threads.UNBOUNDED);

  private final Map<Tls.Priority, SequencedSet<Handshake>> waiting =
      new EnumMap<>(Tls.Priority.class);
  private boolean running;

  /** Creates the executor of one connection, which also goes into its pipeline before TLS. */
  Handshake add(Channel channel, Tls.Priority priority) {
    Handshake handshake = new Handshake(priority);
    channel.closeFuture().addListener(_ -> remove(handshake));
    return handshake;
  }

  private synchronized void remove(Handshake handshake) {
    waiting.values().forEach(each -> each.remove(handshake));
  }

  private synchronized void enqueue(Handshake handshake, Runnable task) {
    handshake.task = task;
    handshake.queuedAt = System.nanoTime();
    waiting.computeIfAbsent(handshake.priority, _ -> new LinkedHashSet<>()).add(handshake);
    handshake.priority = Tls.Priority.URGENT;
    if (!running) {
      running = true;
      THREADS.execute(this::runNext);
    }
  }

  private void runNext() {
    Runnable task = take();
    if (task != null) {
      try {
        task.run();
      } finally {
        THREADS.execute(this::runNext);
      }
    }
  }

  private synchronized @Nullable Runnable take() {
    for (SequencedSet<Handshake> each : waiting.values()) {
      if (!each.isEmpty()) {
        Handshake next = each.removeFirst();
        next.waitedNanos = next.waited().toNanos();
        next.begun = true;
        Runnable task = next.task;
        next.task = null;
        return task;
      }
    }
    running = false;
    return null;
  }

  /** The handshake of one connection. Netty gives it one task at a time. */
  final class Handshake extends ChannelInboundHandlerAdapter implements Executor {
    private Tls.Priority priority;
    private @Nullable Runnable task;
    private long queuedAt;
    private long waitedNanos;
    private volatile boolean begun;
    private long received;

    private Handshake(Tls.Priority priority) {
      this.priority = priority;
    }

    @Override
    public void execute(Runnable step) {
      enqueue(this, step);
    }

    /** How long it has been in the queue, in all. */
    Duration waited() {
      synchronized (HandshakeQueue.this) {
        return Duration.ofNanos(waitedNanos + (task == null ? 0 : System.nanoTime() - queuedAt));
      }
    }

    /** Netty keeps all that arrives while a task waits. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      received += bytes.readableBytes();
      if (begun || received <= MAX_WAITING_BYTES) {
        context.fireChannelRead(bytes);
      } else {
        bytes.release();
        var _ = context.close();
      }
    }
  }
}
