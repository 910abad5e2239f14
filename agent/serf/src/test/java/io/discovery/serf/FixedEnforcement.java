package io.discovery.serf;

import io.discovery.os.Enforcement;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** An access mode that trusts no address, and records the clients that lack a permission. */
record FixedEnforcement(boolean isEnforcing, List<String> reported) implements Enforcement {
  FixedEnforcement(boolean enforcing) {
    this(enforcing, new CopyOnWriteArrayList<>());
  }

  static GossipAccess access(GossipAccess.KeyManagement keys) {
    return new GossipAccess(
        new FixedEnforcement(true),
        _ -> CompletableFuture.completedStage(true),
        _ -> CompletableFuture.completedStage(false),
        _ -> true,
        keys);
  }

  @Override
  public boolean isTrusted(InetAddress address) {
    return false;
  }

  @Override
  public boolean tolerates(String client, String permission, String remedy) {
    reported.add(client);
    return !isEnforcing;
  }
}
