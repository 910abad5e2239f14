package io.discovery.catalog.codec;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.SnapshotHeader;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Converts the settings of autopilot to and from the messages of {@code catalog.proto}. */
final class AutopilotCodec {
  private AutopilotCodec() {}

  static io.discovery.catalog.wire.Autopilot encode(AutopilotSettings s) {
    return io.discovery.catalog.wire.Autopilot.newBuilder()
        .setCleanupDeadServers(s.cleanupDeadServers())
        .setLastContactNanos(s.lastContactThreshold().toNanos())
        .setMaxTrailingLogs(s.maxTrailingLogs())
        .setMinQuorum(s.minQuorum())
        .setStabilizationNanos(s.serverStabilizationTime().toNanos())
        .build();
  }

  static AutopilotSettings decode(io.discovery.catalog.wire.Autopilot m) {
    return new AutopilotSettings(
        m.getCleanupDeadServers(),
        Duration.ofNanos(m.getLastContactNanos()),
        m.getMaxTrailingLogs(),
        m.getMinQuorum(),
        Duration.ofNanos(m.getStabilizationNanos()));
  }

  static @Nullable Versioned<AutopilotSettings> decode(SnapshotHeader h) {
    return h.hasAutopilot()
        ? new Versioned<>(
            decode(h.getAutopilot()), h.getAutopilotCreated(), h.getAutopilotModified())
        : null;
  }

  static io.discovery.catalog.wire.AutopilotSet.Builder encode(Command.AutopilotSet c) {
    var set = io.discovery.catalog.wire.AutopilotSet.newBuilder().setSettings(encode(c.settings()));
    c.cas().ifPresent(set::setCas);
    return set;
  }
}
