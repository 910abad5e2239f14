package io.discovery.rpc;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.Executor;

/** An event loop as an executor, for code that also runs without Vert.x. */
public record ContextExecutor(Context context) implements Executor {
  /** Returns the executor for the context of the calling thread. */
  public static ContextExecutor of(Vertx vertx) {
    return new ContextExecutor(vertx.getOrCreateContext());
  }

  @Override
  public void execute(Runnable task) {
    context.runOnContext(_ -> task.run());
  }
}
