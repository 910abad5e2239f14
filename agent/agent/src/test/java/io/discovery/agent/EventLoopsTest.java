package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** The event loops of the agent. */
class EventLoopsTest {
  @Test
  void anExceptionOfAListenerIsLoggedAlsoIfItsFutureHasNoContext() throws Exception {
    RuntimeException bug = new IllegalStateException("planted");
    CompletableFuture<Throwable> logged = new CompletableFuture<>();
    Logger log = Logger.getLogger("io.discovery.agent");
    log.setFilter(
        line -> !(line.getThrown() instanceof IllegalStateException e && logged.complete(e)));
    Vertx vertx = EventLoops.create();
    try {
      Promise<Void> promise = Promise.promise();
      var _ =
          promise
              .future()
              .onSuccess(_ -> {
                throw bug;
              });
      vertx.runOnContext(_ -> promise.complete());
      assertSame(bug, logged.get(1, TimeUnit.MINUTES));
    } finally {
      log.setFilter(null);
      vertx.close().await();
    }
  }
}
