package io.discovery.datacenters;

import io.discovery.federation.Directory;
import io.discovery.os.Failures;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.DatacenterConnection;
import io.discovery.rpc.DatacenterPort;
import io.discovery.runtime.SerialExecutor;
import io.discovery.runtime.WarnOnChange;
import io.discovery.runtime.retry.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the addresses of the {@link Directory}, again and again, unless there is a connection
 * to the server at an address. Belongs to the {@code datacenters}.
 */
final class Dialer {
  private static final System.Logger LOG = System.getLogger("io.discovery.datacenters");

  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

  /** For an address at which a server of this datacenter answers. */
  private static final Duration OWN_PAUSE = Duration.ofMinutes(5);

  /** What is known of one address. */
  private static final class Attempts {
    /** The attempt in progress, or the connection that it has opened. */
    @Nullable CompletableFuture<DatacenterConnection> current;

    long notBefore = System.nanoTime();
    final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
    String datacenter = "";
    String node = "";
    final WarnOnChange failure = new WarnOnChange(LOG);
  }

  private final SerialExecutor thread;
  private final DatacenterPort port;
  private final Function<String, @Nullable RemoteDatacenter> datacenters;
  private final Map<String, Attempts> byAddress = new HashMap<>();

  Dialer(
      SerialExecutor thread,
      DatacenterPort port,
      Function<String, @Nullable RemoteDatacenter> datacenters) {
    this.thread = thread;
    this.port = port;
    this.datacenters = datacenters;
  }

  /** Starts the attempts that are due. */
  void dial(List<Directory.Target> targets) {
    byAddress
        .keySet()
        .retainAll(targets.stream().map(Directory.Target::address).collect(Collectors.toSet()));
    for (Directory.Target target : targets) {
      Attempts attempts = byAddress.computeIfAbsent(target.address(), _ -> new Attempts());
      RemoteDatacenter known = datacenters.apply(datacenter(target, attempts));
      boolean connected =
          known != null
              && known.isConnectedTo(target.node().isEmpty() ? attempts.node : target.node());
      if (attempts.current == null && !connected && System.nanoTime() - attempts.notBefore >= 0) {
        var _ = start(target, attempts);
      }
    }
  }

  private static String datacenter(Directory.Target target, Attempts attempts) {
    return target.datacenter().isEmpty() ? attempts.datacenter : target.datacenter();
  }

  /** Returns the connection to an address, after an attempt that begins now if there is none. */
  CompletableFuture<DatacenterConnection> dialNow(String address) {
    Attempts attempts = byAddress.computeIfAbsent(address, _ -> new Attempts());
    return attempts.current != null
        ? attempts.current
        : start(new Directory.Target(address, "", ""), attempts);
  }

  private CompletableFuture<DatacenterConnection> start(
      Directory.Target target, Attempts attempts) {
    CompletableFuture<DatacenterConnection> attempt = port.dial(target.address());
    attempts.current = attempt;
    var _ =
        attempt.whenCompleteAsync(
            (connection, failure) -> {
              if (failure == null) {
                connected(connection, attempts);
              } else {
                failed(target, attempts, failure);
              }
            },
            thread);
    return attempt;
  }

  private void connected(DatacenterConnection connection, Attempts attempts) {
    attempts.datacenter = connection.peer().datacenter();
    attempts.node = connection.peer().node();
    attempts.pauses.reset();
    attempts.failure.clear();
    var _ = connection.closed().thenRunAsync(() -> pause(attempts, attempts.pauses.next()), thread);
  }

  private void failed(Directory.Target target, Attempts attempts, Throwable failure) {
    String why = Failures.reason(failure);
    boolean own = CallFailure.isOwnDatacenter(failure);
    pause(attempts, own ? OWN_PAUSE : attempts.pauses.next());
    RemoteDatacenter known = datacenters.apply(datacenter(target, attempts));
    if (known != null && (!own || target.node().isEmpty())) {
      known.notReached(target.address(), why);
    }
    // Announced addresses may be private, and retry_join_wan often names this datacenter, too.
    boolean expected = !target.node().isEmpty() || (own && target.datacenter().isEmpty());
    if (!expected) {
      attempts.failure.warn(
          "cannot connect to a server of another datacenter at " + target.address() + ": " + why);
    }
  }

  private static void pause(Attempts attempts, Duration pause) {
    attempts.current = null;
    attempts.notBefore = System.nanoTime() + pause.toNanos();
  }
}
