package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.raft.ReadConsistency;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A catalog on a server, of which this agent caches nothing; commands are forwarded. */
record RemoteOnlyCatalog(CatalogAccess remote) implements CatalogAccess {
  @Override
  public PublishedState published() {
    return new PublishedState(Snapshot.EMPTY, 0, "");
  }

  @Override
  public boolean canHold(List<Topic> topics) {
    return false;
  }

  @Override
  public boolean isCurrent(ReadConsistency guarantee) {
    return false;
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    return remote.submit(command);
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    throw new IllegalStateException("there is nothing to watch");
  }
}
