package io.discovery.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins while the queue's thread is busy with the first step of a handshake. */
@Timeout(60)
class HandshakeQueueTest {
  private final HandshakeQueue queue = new HandshakeQueue();
  private final HandshakeQueue.Handshake begun = add(Tls.Priority.OTHER);
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private final List<String> order = new CopyOnWriteArrayList<>();

  @BeforeEach
  void occupyTheThread() {
    CompletableFuture<Void> running = new CompletableFuture<>();
    begun.execute(() -> {
      running.complete(null);
      release.join();
    });
    running.join();
  }

  @AfterEach
  void releaseTheThread() {
    release.complete(null);
  }

  private HandshakeQueue.Handshake add(Tls.Priority priority) {
    return queue.add(new EmbeddedChannel(), priority);
  }

  private List<String> runAll() {
    var last = CompletableFuture.runAsync(() -> {}, add(Tls.Priority.OTHER));
    release.complete(null);
    last.join();
    return order;
  }

  @Test
  void serversAndBegunHandshakesGoBeforeMembersAndThoseBeforeStrangers() {
    add(Tls.Priority.OTHER).execute(() -> order.add("stranger"));
    add(Tls.Priority.KNOWN).execute(() -> order.add("first member"));
    add(Tls.Priority.KNOWN).execute(() -> order.add("second member"));
    add(Tls.Priority.URGENT).execute(() -> order.add("server"));
    begun.execute(() -> order.add("begun"));
    assertEquals(List.of("server", "begun", "first member", "second member", "stranger"), runAll());
  }

  @Test
  void aClosedConnectionCostsNoSignature() {
    EmbeddedChannel channel = new EmbeddedChannel();
    queue.add(channel, Tls.Priority.KNOWN).execute(() -> order.add("closed"));
    var _ = channel.close();
    assertEquals(List.of(), runAll());
  }

  @Test
  void aPeerThatSendsTooMuchWhileItWaitsIsDisconnected() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.pipeline().addFirst(queue.add(channel, Tls.Priority.OTHER));
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[16 << 10]));
    assertTrue(channel.isOpen());
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
    assertFalse(channel.isOpen());
  }
}
