package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Look-ups beside names whose name server does not answer. */
@Timeout(60)
class ResolverTest {
  @Test
  void namesThatHangDelayNoOtherAndAreLookedUpOnce() {
    CompletableFuture<Boolean> answers = new CompletableFuture<>();
    AtomicInteger lookups = new AtomicInteger();
    Resolver resolver =
        new Resolver(
            "names",
            host -> {
              if (host.startsWith("dead")) {
                lookups.incrementAndGet();
                answers.join();
              }
              return new InetAddress[] {InetAddress.getLoopbackAddress()};
            });
    Vertx vertx = Vertx.vertx();
    try {
      Context loop = vertx.getOrCreateContext();
      var hung =
          IntStream.range(0, 100).mapToObj(i -> resolver.resolve(loop, "dead" + i % 10)).toList();
      assertEquals(
          List.of(InetAddress.getLoopbackAddress()), resolver.resolve(loop, "web").await());
      answers.complete(true);
      hung.forEach(each -> assertEquals(1, each.await().size()));
      assertEquals(10, lookups.get());
    } finally {
      vertx.close().await();
    }
  }
}
