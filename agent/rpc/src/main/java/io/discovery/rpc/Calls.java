package io.discovery.rpc;

import java.util.concurrent.CompletionStage;

/** Calls servers. Any thread; returns at once. */
@FunctionalInterface
public interface Calls {
  /**
   * Calls the server at an address; fails with {@link CallFailure}. The caller cancels the result
   * if it no longer waits for it.
   */
  CompletionStage<Reply> call(String address, Call call);
}
