package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.raft.Status;
import io.discovery.runtime.Scheduler;
import java.util.function.Function;

/** Catalogs that forward no write, and have no size limit. */
final class TestCatalogs {
  static final LeaderConnection NO_OTHER_SERVER = (_, _, _) -> fail("a write was forwarded");

  private TestCatalogs() {}

  static ReplicatedCatalog alone(Function<Status, String> leaderAddress, Applier applier) {
    return new ReplicatedCatalog(
        Scheduler.SYSTEM, leaderAddress, NO_OTHER_SERVER, StateSizeLimit.NONE, applier);
  }
}
