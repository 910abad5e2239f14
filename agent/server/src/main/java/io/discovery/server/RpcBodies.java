package io.discovery.server;

import com.google.protobuf.ByteString;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.HealthReport;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Encodes and decodes the bodies of calls and replies ({@code rpc.proto}). Decoding throws {@link
 * IllegalArgumentException} for invalid bytes.
 */
final class RpcBodies {
  private RpcBodies() {}

  static byte[] encode(List<Autopilot.Health> members) {
    HealthReport.Builder report = HealthReport.newBuilder();
    for (Autopilot.Health each : members) {
      var member =
          io.discovery.rpc.wire.MemberHealth.newBuilder()
              .setServer(text(each.member().id()))
              .setHealthy(each.healthy())
              .setLastIndex(each.lastIndex())
              .setSinceMillis(TimeUnit.NANOSECONDS.toMillis(each.sinceNanos()));
      if (each.lastContactNanos() != Long.MAX_VALUE) {
        member.setSilentMillis(TimeUnit.NANOSECONDS.toMillis(each.lastContactNanos()));
      }
      report.addMembers(member);
    }
    return report.build().toByteArray();
  }

  static List<MemberHealth> healths(byte[] body) {
    return Wire.parse("health report", HealthReport::parseFrom, body).getMembersList().stream()
        .map(each ->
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
