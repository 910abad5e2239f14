package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.wire.LockDelay;
import io.discovery.catalog.wire.SessionBehavior;
import io.discovery.catalog.wire.SnapshotRecord;
import java.time.Duration;
import java.util.stream.Stream;

/** Converts sessions and lock delays to and from the messages of {@code catalog.proto}. */
public final class SessionCodec {
  private SessionCodec() {}

  public static io.discovery.catalog.wire.Session encode(Session s) {
    return io.discovery.catalog.wire.Session.newBuilder()
        .setId(s.id())
        .setName(s.name())
        .setNode(s.node())
        .addAllNodeChecks(s.nodeChecks())
        .addAllServiceChecks(s.serviceChecks())
        .addAllChecks(s.checks())
        .setLockDelayNanos(s.lockDelay().toNanos())
        .setBehavior(encode(s.behavior()))
        .setTtl(s.ttlText())
        .setTtlNanos(s.ttl().toNanos())
        .build();
  }

  public static Session decode(io.discovery.catalog.wire.Session m) {
    return new Session(
        m.getId(),
        m.getName(),
        m.getNode(),
        m.getNodeChecksList(),
        m.getServiceChecksList(),
        m.getChecksList(),
        Duration.ofNanos(m.getLockDelayNanos()),
        decode(m.getBehavior()),
        m.getTtl(),
        Duration.ofNanos(m.getTtlNanos()));
  }

  private static SessionBehavior encode(Session.Behavior behavior) {
    return switch (behavior) {
      case RELEASE -> SessionBehavior.SESSION_BEHAVIOR_RELEASE;
      case DELETE -> SessionBehavior.SESSION_BEHAVIOR_DELETE;
    };
  }

  private static Session.Behavior decode(SessionBehavior behavior) {
    return switch (behavior) {
      case SESSION_BEHAVIOR_RELEASE -> Session.Behavior.RELEASE;
      case SESSION_BEHAVIOR_DELETE -> Session.Behavior.DELETE;
      case SESSION_BEHAVIOR_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("a session without a known behaviour");
    };
  }

  public static Stream<SnapshotRecord> records(Sessions sessions) {
    return sessions.all().values().stream()
        .map(each -> versioned(each).setSession(encode(each.value())).build());
  }

  public static Stream<SnapshotRecord> records(LockDelays delays) {
    return delays.until().entrySet().stream()
        .map(each -> LockDelay.newBuilder().setKey(each.getKey()).setUntil(each.getValue()))
        .map(delay -> SnapshotRecord.newBuilder().setLockDelay(delay).build());
  }
}
