package io.discovery.datacenters;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.federation.Announcement;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import io.discovery.federation.Reachability;
import io.discovery.federation.Scope;
import io.discovery.os.HostPort;
import io.discovery.rpc.Call;
import io.discovery.rpc.DatacenterHandler;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Answers the calls that concern other datacenters. Called on the event loop; returns at once. */
record DatacenterCalls(
    ServerDatacenters datacenters,
    PollResponder polls,
    PollRelay copies,
    ClientRpcHandler clients,
    CatalogAccess catalog,
    String serverService) {

  /**
   * Answers a server of another datacenter.
   *
   * @throws IllegalArgumentException if the call is refused
   */
  CompletionStage<Reply> ofDatacenter(DatacenterHandler.Peer from, Call call) {
    Directory directory = datacenters.directory();
    return switch (call.method()) {
      case ANNOUNCE ->
          Reply.done(DatacenterCodec.encode(announcement(directory, from.datacenter()))).now();
      case POLL -> {
        PollCodec.AddressedPoll asked = PollCodec.decodePoll(call.body(), Scope.REMOTE);
        if (!asked.datacenter().equals(directory.own())) {
          throw new IllegalArgumentException(
              "the request is for another datacenter, but reached a server of " + directory.own());
        }
        yield polls.publish(asked.poll());
      }
      case FORWARD_HTTP -> {
        DatacenterSettings declared = directory.declared().get(from.datacenter());
        // A datacenter that has only joined has no entry that could allow writes.
        boolean readOnly = declared == null || declared.readOnly();
        yield clients.called(
            from.identity(),
            InboundRequests.limit(call, from.datacenter(), directory.own(), readOnly));
      }
      case NEXT_PART -> clients.called(from.identity(), call);
      default ->
          throw new IllegalArgumentException(
              "this kind of RPC request is not accepted from other datacenters");
    };
  }

  private Announcement announcement(Directory directory, String to) {
    Map<String, List<Announcement.Server>> pool = new HashMap<>();
    for (Reachability each : datacenters.reach()) {
      // Only those that answer, so that no datacenter brings back one that another has removed.
      if (each.reachable()
          && !directory.declared().containsKey(each.name())
          && !directory.declared().containsKey(to)) {
        pool.put(each.name(), directory.servers(each.name()));
      }
    }
    PublishedState published = catalog.published();
    List<Announcement.Server> servers = new ArrayList<>();
    for (Instance each : published.snapshot().registry().instances(serverService)) {
      Node node = each.node().value();
      // Any node can register a service of that name, but must not have its address admitted.
      String address = new HostPort(node.address(), each.service().value().port()).toString();
      if (datacenters.isOwnServer(address)) {
        String wan = node.taggedAddresses().getOrDefault("wan", node.address());
        servers.add(
            new Announcement.Server(
                node.name(),
                new HostPort(wan, each.service().value().port()).toString(),
                each.status() != CheckStatus.CRITICAL));
      }
    }
    return new Announcement(published.leader(), servers, pool);
  }

  /** Answers an agent of this datacenter. */
  CompletionStage<Reply> ofAgent(PeerIdentity from, Call call) {
    try {
      if (call.method() == Call.Method.CHANGE_DATACENTERS) {
        return datacenters
            .changes()
            .apply(call.body())
            .handle((_, failure) ->
                failure == null
                    ? Reply.of(Reply.Status.DONE, "")
                    : ForwardingCodec.refusal(failure));
      }
      if (call.method() != Call.Method.POLL) {
        throw new IllegalArgumentException(
            "this kind of RPC request is accepted only from servers of other datacenters");
      }
      PollCodec.AddressedPoll asked = PollCodec.decodePoll(call.body(), Scope.REMOTE);
      FollowedCatalog source = datacenters.followed(asked.datacenter());
      return source == null
          // Another server may know it.
          ? Reply.of(Reply.Status.BUSY, "the server knows no datacenter " + asked.datacenter())
              .now()
          : copies.relay(
              asked.poll(),
              source,
              () -> datacenters.reachOf(asked.datacenter()),
              () -> clients.authorization().permissions(from, call));
    } catch (IllegalArgumentException e) {
      return Reply.invalid(e).now();
    }
  }
}
