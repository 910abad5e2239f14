package io.discovery.agent.members;

import io.discovery.gossip.Member;
import io.discovery.serf.Gossip;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** Tests whether gossip reaches anybody, by probing a few members that count as alive. */
public final class GossipSample {
  /** So many, because some of them may have died a moment ago. */
  private static final int SIZE = 5;

  private GossipSample() {}

  /**
   * Whether there are such members, and none answers. Completes at the first answer, or after
   * seconds.
   */
  public static CompletableFuture<Boolean> isIsolated(
      Gossip gossip, String self, RandomGenerator random) {
    List<Member> others = new ArrayList<>(gossip.members());
    others.removeIf(each -> each.status() != Member.Status.ALIVE || each.name().equals(self));
    Collections.shuffle(others, random);
    CompletableFuture<Boolean> isolated = new CompletableFuture<>();
    CompletableFuture<?>[] probes =
        others.stream()
            .limit(SIZE)
            .map(each ->
                gossip
                    .probePaths(each.name())
                    .thenAccept(paths -> {
                      if (paths.packet() || paths.stream()) {
                        isolated.complete(false);
                      }
                    })
                    .toCompletableFuture())
            .toArray(CompletableFuture[]::new);
    var _ =
        CompletableFuture.allOf(probes)
            .whenComplete((_, _) -> isolated.complete(probes.length > 0));
    return isolated;
  }
}
