package io.discovery.server;

import com.google.protobuf.ByteString;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.HealthReport;
import io.discovery.rpc.wire.Join;
import java.util.List;
import java.util.UUID;

/**
 * Encodes and decodes the bodies of calls and replies ({@code rpc.proto}). Decoding throws {@link
 * IllegalArgumentException} for invalid bytes.
 */
final class RpcBodies {
  private RpcBodies() {}

  /** A server that asks to join the cluster, and its address. */
  record JoinBody(UUID server, String address) {}

  static byte[] encode(JoinBody joining) {
    return Join.newBuilder()
        .setServer(text(joining.server()))
        .setAddress(joining.address())
        .build()
        .toByteArray();
  }

  static JoinBody joining(byte[] body) {
    Join join = Wire.parse("join request", Join::parseFrom, body);
    return new JoinBody(id(join.getServer()), join.getAddress());
  }

  static byte[] encode(List<MemberHealth> members) {
    HealthReport.Builder report = HealthReport.newBuilder();
    for (MemberHealth each : members) {
      var member =
          io.discovery.rpc.wire.MemberHealth.newBuilder()
              .setServer(text(each.server()))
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

  /** These bodies contain ids as text. */
  static ByteString text(UUID id) {
    return ByteString.copyFromUtf8(id.toString());
  }

  static UUID id(ByteString text) {
    return UUID.fromString(text.toStringUtf8());
  }
}
