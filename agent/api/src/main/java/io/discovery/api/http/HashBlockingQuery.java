package io.discovery.api.http;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A blocking query for data of this agent: the client waits until the data differs from what it has
 * seen. It is answered then, or at the end of its wait time. Belongs to the event loop.
 */
public final class HashBlockingQuery {
  private final HttpExchange exchange;
  private final Consumer<Runnable> await;
  private final Consumer<Runnable> forget;
  private final BooleanSupplier hasChanged;
  private final Runnable answer;
  private final Runnable onChange = this::onChange;
  private long timer;
  private boolean over;

  /**
   * @param await runs its argument once, after the next change, on any thread
   * @param forget cancels this
   * @param hasChanged whether the data differs from what the client has seen
   */
  public HashBlockingQuery(
      HttpExchange exchange,
      Consumer<Runnable> await,
      Consumer<Runnable> forget,
      BooleanSupplier hasChanged,
      Runnable answer) {
    this.exchange = exchange;
    this.await = await;
    this.forget = forget;
    this.hasChanged = hasChanged;
    this.answer = answer;
  }

  /** Waits for at most the time that the client states. */
  public void begin() {
    timer = exchange.later(ReadOptions.waitOf(exchange.query().text("wait")), this::end);
    exchange.response().onClose(this::forget);
    check();
  }

  /** Registers for the next change before it compares, so that no change in between is missed. */
  private void check() {
    if (over) {
      return;
    }
    await.accept(onChange);
    exchange.guarded(() -> {
      if (hasChanged.getAsBoolean()) {
        end();
      }
    });
  }

  private void onChange() {
    exchange.onLoop(this::check);
  }

  private void end() {
    if (!over) {
      forget();
      exchange.reauthenticated(answer);
    }
  }

  private void forget() {
    over = true;
    exchange.cancel(timer);
    forget.accept(onChange);
  }
}
