package io.discovery.agent.dns;

import io.discovery.acl.Permissions;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.source.SourceChoice;
import io.discovery.runtime.Scheduler;
import io.discovery.server.replica.ReplicatedCatalog;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knew of its datacenter when it last had a leader.
 *
 * @param views returns the view of a topic, or null
 * @param permissions what DNS could read then
 * @param confirmedMillis when that was, ms since the epoch
 */
public record LastKnown(
    Function<Topic.Subscribable, @Nullable Snapshot> views,
    Permissions permissions,
    long confirmedMillis) {
  /** Returns what a server knows from its log. Blocks. */
  public static LastKnown ofServer(
      Scheduler scheduler,
      ReplicatedCatalog catalog,
      SourceChoice choice,
      ServerIdentities identities) {
    Snapshot state = catalog.unconfirmed();
    // A replica that lags is older than the last message from the leader.
    long age = Math.max(catalog.lastContactMillis(), choice.outdatedMillis(scheduler.nanos()));
    // The cluster's time stands still without writes, so the age is rather too high.
    long confirmed = catalog.hasCaughtUp() ? scheduler.millis() - age : state.clusterTime();
    return new LastKnown(topic -> TopicView.of(state, topic), identities.dnsIn(state), confirmed);
  }
}
