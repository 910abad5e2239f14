package io.discovery.agent.fallback;

import io.discovery.catalog.acl.AclToken;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Deadline;
import io.discovery.command.RestartLock;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.ListenerKeys;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The lock of {@code restart -safe}, for a server that restarts by itself: one commit can make all
 * servers fall back at the same moment. Blocks.
 */
record QuorumLock(AgentConfig config) {
  private static final System.Logger LOG = System.getLogger("io.discovery.config");

  /** If another server stays down, a gap of seconds is better than a lasting loss of Puppet. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  /** Waits until the other servers have a quorum without this one. */
  void acquire() {
    with(lock -> {
      boolean _ = lock.resume();
      return lock.await();
    });
  }

  /** After the restart, releases the lock if this server holds it. */
  void release() {
    with(lock -> {
      boolean over = !lock.resume() || new Deadline(Trial.TIMEOUT).until(lock::isOver);
      lock.end();
      return over;
    });
  }

  private void with(Predicate<RestartLock> action) {
    List<String> addresses = config.get(ListenerKeys.ADDRESSES);
    if (!config.server() || addresses.isEmpty()) {
      return;
    }
    String address = addresses.getFirst().replaceFirst("^(0\\.0\\.0\\.0|\\[[0:]+]):", "127.0.0.1:");
    try {
      RestartLock lock =
          new RestartLock(
              new ApiClient(address, AclToken.LOCAL_SECRET, "", false, null),
              new Deadline(MAX_WAIT),
              new PrintWriter(Writer.nullWriter()));
      if (!action.test(lock)) {
        warn(lock.waitsFor());
      }
    } catch (ApiException e) {
      warn(String.valueOf(e.getMessage()));
    }
  }

  private static void warn(String why) {
    LOG.log(
        System.Logger.Level.WARNING,
        "this server cannot coordinate its restart with the other servers: " + why);
  }
}
