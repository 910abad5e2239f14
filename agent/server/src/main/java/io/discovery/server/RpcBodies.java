package io.discovery.server;

import com.google.protobuf.ByteString;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.HealthReport;
import io.discovery.rpc.wire.Join;
import io.discovery.rpc.wire.Operation;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the bodies of calls and replies ({@code rpc.proto}). Decoding throws {@link
 * IllegalArgumentException} for invalid bytes.
 */
final class RpcBodies {
  private RpcBodies() {}

  /** A server that asks to join the cluster, and its address. */
  record JoinBody(UUID server, String address) {}

  /** An operation on the members of the cluster. */
  sealed interface OperatorRequest {
    /** Removes a server. */
    record Remove(UUID server) implements OperatorRequest {}

    /** Removes a server at its own request if the others keep a quorum. */
    record Leave(UUID server) implements OperatorRequest {}

    /** Transfers leadership to a voter; null: to any other voter. */
    record Transfer(@Nullable UUID to) implements OperatorRequest {}

    /** Requests the health of the members. */
    record GetHealth() implements OperatorRequest {}
  }

  static byte[] encode(JoinBody joining) {
    return Join.newBuilder()
        .setServer(ByteString.copyFromUtf8(joining.server().toString()))
        .setAddress(joining.address())
        .build()
        .toByteArray();
  }

  static JoinBody joining(byte[] body) {
    Join join = Wire.parse("join request", Join::parseFrom, body);
    return new JoinBody(id(join.getServer()), join.getAddress());
  }

  static byte[] encode(OperatorRequest operatorRequest) {
    Operation.Builder b = Operation.newBuilder();
    switch (operatorRequest) {
      case OperatorRequest.Remove r -> b.setRemove(ByteString.copyFromUtf8(r.server().toString()));
      case OperatorRequest.Leave l -> b.setLeave(ByteString.copyFromUtf8(l.server().toString()));
      case OperatorRequest.Transfer t -> {
        UUID to = t.to();
        b.setTransfer(ByteString.copyFromUtf8(to == null ? "" : to.toString()));
      }
      case OperatorRequest.GetHealth _ -> b.setHealth(true);
    }
    return b.build().toByteArray();
  }

  static OperatorRequest operatorRequest(byte[] body) {
    Operation operation = Wire.parse("operation", Operation::parseFrom, body);
    return switch (operation.getWhatCase()) {
      case REMOVE -> new OperatorRequest.Remove(id(operation.getRemove()));
      case LEAVE -> new OperatorRequest.Leave(id(operation.getLeave()));
      case TRANSFER ->
          new OperatorRequest.Transfer(
              operation.getTransfer().isEmpty() ? null : id(operation.getTransfer()));
      case HEALTH -> new OperatorRequest.GetHealth();
      case WHAT_NOT_SET ->
          throw new IllegalArgumentException("unknown operation of a newer version");
    };
  }

  static byte[] encode(List<MemberHealth> members) {
    HealthReport.Builder report = HealthReport.newBuilder();
    for (MemberHealth each : members) {
      var member =
          io.discovery.rpc.wire.MemberHealth.newBuilder()
              .setServer(ByteString.copyFromUtf8(each.server().toString()))
              .setHealthy(each.healthy())
              .setLastIndex(each.lastIndex())
              .setSinceMillis(each.sinceMillis());
      if (each.lastContactMillis() >= 0) {
        member.setSilentMillis(each.lastContactMillis());
      }
      report.addMembers(member);
    }
    return report.build().toByteArray();
  }

  static List<MemberHealth> healths(byte[] body) {
    return Wire.parse("health report", HealthReport::parseFrom, body).getMembersList().stream()
        .map(
            each ->
                new MemberHealth(
                    id(each.getServer()),
                    each.getHealthy(),
                    each.hasSilentMillis() ? each.getSilentMillis() : -1,
                    each.getLastIndex(),
                    each.getSinceMillis()))
        .toList();
  }

  private static UUID id(ByteString text) {
    return UUID.fromString(text.toStringUtf8());
  }
}
