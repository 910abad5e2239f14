package io.discovery.gossip;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins other members: at addresses that the caller gives, and after a restart at the addresses
 * from the snapshot.
 */
final class PoolJoiner {
  /** Addresses that are tried at the same time after a restart; one answer is enough. */
  private static final int CONCURRENT_REJOINS = 3;

  private final Swim swim;
  private final MemberIntents intents;
  private final Effects effects;

  /** Running joins that ignore earlier events. */
  private int ignoringOld;

  PoolJoiner(Swim swim, MemberIntents intents, Effects effects) {
    this.swim = swim;
    this.intents = intents;
    this.effects = effects;
  }

  boolean isIgnoringOld() {
    return ignoringOld > 0;
  }

  void begin(Input.Join join) {
    Endpoint self = swim.members().facts(MemberTable.SELF).endpoint();
    Progress progress = new Progress(join, join.endpoints().size());
    ignoringOld += join.ignoreOldEvents() ? 1 : 0;
    if (join.endpoints().isEmpty()) {
      end(progress);
    }
    for (Endpoint endpoint : join.endpoints()) {
      if (endpoint.equals(self)) {
        // This member's own address counts as an answer, as it would over the network.
        ended(progress, endpoint, null);
      } else {
        swim.join(endpoint, error -> ended(progress, endpoint, error));
      }
    }
  }

  private static final class Progress {
    final Input.Join join;
    final List<String> errors = new ArrayList<>();
    int waiting;

    Progress(Input.Join join, int waiting) {
      this.join = join;
      this.waiting = waiting;
    }
  }

  private void ended(Progress progress, Endpoint endpoint, @Nullable String error) {
    if (error != null) {
      progress.errors.add(endpoint + ": " + error);
    }
    progress.waiting--;
    if (progress.waiting == 0) {
      end(progress);
    }
  }

  private void end(Progress progress) {
    Input.Join join = progress.join;
    ignoringOld -= join.ignoreOldEvents() ? 1 : 0;
    int contacted = join.endpoints().size() - progress.errors.size();
    if (contacted > 0) {
      intents.join();
    }
    effects.report(new Output.Event.JoinEnded(join.id(), contacted, progress.errors));
  }

  /** Joins members from before a restart. */
  void rejoin(List<Endpoint> others) {
    List<Endpoint> rest = new ArrayList<>(others);
    for (int i = 0; i < CONCURRENT_REJOINS; i++) {
      tryNext(rest);
    }
  }

  private void tryNext(List<Endpoint> rest) {
    if (!rest.isEmpty()) {
      swim.join(rest.removeLast(), error -> rejoined(rest, error));
    }
  }

  private void rejoined(List<Endpoint> rest, @Nullable String error) {
    if (error != null) {
      tryNext(rest);
      return;
    }
    rest.clear();
    intents.join();
  }
}
