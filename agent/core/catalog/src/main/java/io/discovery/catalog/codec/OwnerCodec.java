package io.discovery.catalog.codec;

import io.discovery.catalog.Command;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.wire.NodeOwner;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.stream.Stream;

/** Encodes the owners of node names, in commands and in snapshots. */
final class OwnerCodec {
  private OwnerCodec() {}

  static NodeOwner encode(Command.OwnerSet c) {
    return message(c.node(), c.certname(), c.server()).setExpected(c.expected()).build();
  }

  static Command decode(NodeOwner m) {
    return new Command.OwnerSet(m.getNode(), m.getExpected(), m.getCertname(), m.getServer());
  }

  static Stream<SnapshotRecord> records(NodeOwners owners) {
    return owners.certnames().entrySet().stream()
        .map(each -> message(each.getKey(), each.getValue(), owners.isServer(each.getValue())))
        .map(each -> SnapshotRecord.newBuilder().setOwner(each).build());
  }

  static NodeOwners plus(NodeOwners owners, NodeOwner m) {
    return owners.with(m.getNode(), m.getCertname(), m.getServer());
  }

  private static NodeOwner.Builder message(String node, String certname, boolean server) {
    return NodeOwner.newBuilder().setNode(node).setCertname(certname).setServer(server);
  }
}
