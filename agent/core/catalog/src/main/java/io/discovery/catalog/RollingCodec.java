package io.discovery.catalog;

import io.discovery.catalog.RollingCommands.Decision;
import io.discovery.catalog.RollingState.NodeTurns;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.catalog.wire.rolling.RollingWire;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts rolling restarts to and from the messages of {@code rolling.proto}. */
final class RollingCodec {
  private RollingCodec() {}

  static RollingWire.Change encode(Command.Rolling command) {
    RollingWire.Change.Builder m = RollingWire.Change.newBuilder();
    switch (command) {
      case RollingCommands.Declare c ->
          m.setDeclare(
              RollingWire.Declare.newBuilder()
                  .setNode(c.node())
                  .setVersion(c.version())
                  .addAllRequests(c.requests().stream().map(RollingCodec::encode).toList()));
      case RollingCommands.Pause c ->
          m.setPause(RollingWire.Pause.newBuilder().setDecision(encode(c.decision())));
      case RollingCommands.Resume c -> m.setResume(encode(c.decision()));
      case RollingCommands.Release c ->
          m.setRelease(
              RollingWire.Release.newBuilder().setNode(c.node()).setDecision(encode(c.decision())));
    }
    return m.build();
  }

  private static RollingWire.Decision encode(Decision of) {
    return RollingWire.Decision.newBuilder()
        .setService(of.service())
        .setAuthor(of.author())
        .setReason(of.reason())
        .build();
  }

  @SuppressWarnings("EnumOrdinal") // the order is part of the format
  private static RollingWire.Request encode(Turn.Request of) {
    return RollingWire.Request.newBuilder()
        .setId(of.id())
        .addAllServiceIds(of.serviceIds())
        .setReboot(of.reboot())
        .setStateValue(of.state().ordinal())
        .setAuthor(of.author())
        .setReason(of.reason())
        .setLimitMillis(of.limitMillis())
        .setProblem(of.problem())
        .build();
  }

  private static RollingWire.Stored.Builder encode(NodeTurns of) {
    RollingWire.NodeTurns.Builder m =
        RollingWire.NodeTurns.newBuilder()
            .setNode(of.node())
            .setVersion(of.version())
            .setIndex(of.index());
    for (Turn turn : of.turns()) {
      m.addTurns(
          RollingWire.Turn.newBuilder()
              .setRequest(encode(turn.request()))
              .putAllInstances(turn.instances())
              .setQueued(turn.queued())
              .setSince(turn.sinceMillis()));
    }
    return RollingWire.Stored.newBuilder().setNode(m);
  }

  private static RollingWire.Stored.Builder encode(RollingState.Pause of) {
    return RollingWire.Stored.newBuilder()
        .setPause(
            RollingWire.Pause.newBuilder()
                .setDecision(encode(of.decision()))
                .setSince(of.sinceMillis()));
  }

  static Command decode(RollingWire.Change m) {
    return switch (m.getKindCase()) {
      case DECLARE ->
          new RollingCommands.Declare(
              m.getDeclare().getNode(),
              m.getDeclare().getVersion(),
              m.getDeclare().getRequestsList().stream().map(RollingCodec::decode).toList());
      case PAUSE -> new RollingCommands.Pause(decode(m.getPause().getDecision()));
      case RESUME -> new RollingCommands.Resume(decode(m.getResume()));
      case RELEASE ->
          new RollingCommands.Release(
              m.getRelease().getNode(), decode(m.getRelease().getDecision()));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("log entry contains a command of a newer version");
    };
  }

  private static Decision decode(RollingWire.Decision m) {
    return new Decision(m.getService(), m.getAuthor(), m.getReason());
  }

  @SuppressWarnings("EnumOrdinal") // the order is part of the format
  private static Turn.Request decode(RollingWire.Request m) {
    if (m.getState() == RollingWire.State.UNRECOGNIZED) {
      throw new IllegalArgumentException("a turn has a state of a newer version");
    }
    return new Turn.Request(
        m.getId(),
        m.getServiceIdsList(),
        m.getReboot(),
        Turn.State.values()[m.getStateValue()],
        m.getAuthor(),
        m.getReason(),
        m.getLimitMillis(),
        m.getProblem());
  }

  private static Turn decode(RollingWire.Turn m) {
    return new Turn(
        decode(m.getRequest()), new TreeMap<>(m.getInstancesMap()), m.getQueued(), m.getSince());
  }

  static Stream<SnapshotRecord> records(RollingState state) {
    return Stream.concat(
            state.nodes().values().stream().map(RollingCodec::encode),
            state.pauses().values().stream().map(RollingCodec::encode))
        .map(stored -> SnapshotRecord.newBuilder().setRolling(stored).build());
  }

  static long recordCount(RollingState state) {
    return (long) state.nodes().size() + state.pauses().size();
  }

  static RollingState plus(RollingState state, RollingWire.Stored m) {
    return switch (m.getKindCase()) {
      case NODE ->
          state.plus(
              new NodeTurns(
                  m.getNode().getNode(),
                  m.getNode().getVersion(),
                  m.getNode().getIndex(),
                  m.getNode().getTurnsList().stream().map(RollingCodec::decode).toList()));
      case PAUSE ->
          state.plus(
              new RollingState.Pause(decode(m.getPause().getDecision()), m.getPause().getSince()));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("snapshot contains a record of a newer version");
    };
  }
}
