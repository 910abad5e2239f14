package io.discovery.datacenters;

import io.discovery.backend.datacenters.ConnectedDatacenters;
import io.discovery.os.HostPort;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.ChangeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Joins and forgets datacenters on all servers of the cluster. The servers are called directly, not
 * through the log, so that this works without a leader. Any thread; returns at once.
 */
public final class DatacenterChanges implements ConnectedDatacenters.Changes {
  /** Timeout of a call to another server, ms. */
  private static final int CALL_MILLIS = 3_000;

  private final PeerConnections servers;
  private final String self;
  private final ServerDatacenters local;

  /**
   * @param self address of this server in its cluster
   */
  DatacenterChanges(PeerConnections servers, String self, ServerDatacenters local) {
    this.servers = servers;
    this.self = self;
    this.local = local;
  }

  @Override
  public CompletableFuture<?> join(String address) {
    return onAll(ChangeRequest.newBuilder().setJoin(address).build())
        .thenCompose(_ -> local.dial(address));
  }

  @Override
  public CompletableFuture<List<String>> remove(String datacenter) {
    return onAll(ChangeRequest.newBuilder().setRemove(datacenter).build());
  }

  private CompletableFuture<List<String>> onAll(ChangeRequest change) {
    Call call = new Call(Call.Method.CHANGE_DATACENTERS, "", CALL_MILLIS, change.toByteArray());
    Set<String> unconfirmed = ConcurrentHashMap.newKeySet();
    List<CompletableFuture<?>> all = new ArrayList<>(List.of(apply(call.body())));
    for (String each : servers.addresses()) {
      if (!each.equals(self)) {
        all.add(
            servers
                .call(each, call)
                .handle((reply, _) -> (reply != null && reply.isDone()) || unconfirmed.add(each))
                .toCompletableFuture());
      }
    }
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> unconfirmed.stream().sorted().toList());
  }

  /** Makes the change in the body of CHANGE_DATACENTERS on this server. */
  CompletableFuture<?> apply(byte[] body) {
    ChangeRequest change = Wire.parse("message", ChangeRequest::parseFrom, body);
    return switch (change.getWhatCase()) {
      case JOIN -> local.join(HostPort.of(change.getJoin()).toString());
      case REMOVE -> local.remove(change.getRemove());
      case WHAT_NOT_SET ->
          throw new IllegalArgumentException(
              "cannot change the list of datacenters: this server's version of discovery does not"
                  + " support the requested change; upgrade this server");
    };
  }
}
