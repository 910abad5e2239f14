package io.discovery.backend.datacenters;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.Datacenters;
import io.discovery.backend.forwarding.RequestForwarder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The other datacenters on a server, which has the connections to them. Any thread; all methods
 * return at once.
 */
public interface ConnectedDatacenters extends Datacenters {
  /** Returns the other datacenters, the nearest first. */
  List<DatacenterReport> reports();

  /** Returns what forwards HTTP requests to a datacenter; null if it is unknown. */
  @Nullable RequestForwarder forwarder(String datacenter);

  /** Returns the commands that concern all servers of the cluster. */
  Changes changes();

  /** Joins and forgets datacenters on all servers of the cluster. */
  interface Changes {
    /**
     * Adds an address and connects to it. Fails with {@link CommandFailure} if that fails; the
     * address is kept and tried again.
     */
    CompletableFuture<?> join(String address);

    /**
     * Forgets a datacenter. Completes with the addresses of the servers that did not confirm it.
     */
    CompletableFuture<List<String>> remove(String datacenter);
  }
}
