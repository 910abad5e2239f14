package io.discovery.backend.datacenters;

import io.discovery.acl.Caller;
import io.discovery.federation.Reachability;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What the server port needs of the other datacenters. Called on its event loop. */
public interface DatacenterService {
  /** Takes a connection that another datacenter has opened. */
  void accept(NetSocket socket, Supplier<Caller> caller);

  /** Answers a call of an admitted agent of this datacenter. */
  CompletionStage<Reply> called(PeerIdentity from, Call call);

  /** Returns the other datacenters, the nearest first. Any thread. */
  List<Reachability> reach();
}
