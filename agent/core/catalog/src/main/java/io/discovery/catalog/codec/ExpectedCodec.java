package io.discovery.catalog.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.expected.MachinePlan;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.catalog.wire.expected.ExpectedWire;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** Encodes the commands and the state of expected instances ({@code expected.proto}). */
public final class ExpectedCodec {
  private ExpectedCodec() {}

  public static ExpectedWire.Change encode(Command.Expected command) {
    ExpectedWire.Change.Builder m = ExpectedWire.Change.newBuilder();
    switch (command) {
      case ExpectedCommands.Declare c ->
          m.setDeclare(
              ExpectedWire.Declare.newBuilder()
                  .setNode(c.node())
                  .addAllServiceIds(c.serviceIds())
                  .setAutoscaled(c.autoscaled())
                  .setIncomplete(c.incomplete())
                  .addAllWithdrawn(c.withdrawn()));
      case ExpectedCommands.Leave c -> m.setLeave(c.node());
      case ExpectedCommands.Retire c ->
          m.setRetire(
              ExpectedWire.Retire.newBuilder()
                  .setNode(c.node())
                  .setAuthor(c.author())
                  .setAlsoRunning(c.alsoRunning()));
      case ExpectedCommands.Expire _ -> m.setExpire(true);
      case ExpectedCommands.EndMaintenance c -> m.setEndMaintenance(c.wallClock());
    }
    return m.build();
  }

  public static Command decode(ExpectedWire.Change m) {
    return switch (m.getKindCase()) {
      case DECLARE ->
          new ExpectedCommands.Declare(
              m.getDeclare().getNode(),
              m.getDeclare().getServiceIdsList(),
              m.getDeclare().getAutoscaled(),
              m.getDeclare().getIncomplete(),
              m.getDeclare().getWithdrawnList());
      case LEAVE -> new ExpectedCommands.Leave(m.getLeave());
      case RETIRE ->
          new ExpectedCommands.Retire(
              m.getRetire().getNode(), m.getRetire().getAuthor(), m.getRetire().getAlsoRunning());
      case END_MAINTENANCE -> new ExpectedCommands.EndMaintenance(m.getEndMaintenance());
      case EXPIRE -> new ExpectedCommands.Expire();
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  public static long recordCount(ExpectedState of) {
    return (long) of.plans().size() + of.absences().size() + of.removals().size();
  }

  public static List<Stream<SnapshotRecord>> records(ExpectedState of) {
    return List.of(
        of.plans().entrySet().stream().map(each -> stored(each.getKey(), each.getValue())),
        of.absences().values().stream().map(ExpectedCodec::stored),
        of.removals().values().stream().map(ExpectedCodec::stored));
  }

  private static SnapshotRecord stored(String node, MachinePlan of) {
    var m =
        ExpectedWire.Plan.newBuilder()
            .setNode(node)
            .putAllDeclared(of.declared())
            .setAutoscaled(of.autoscaled())
            .setStopsUntil(of.stopsUntil())
            .setRetiresUntil(of.retiresUntil())
            .setAuthor(of.author());
    return record(ExpectedWire.Stored.newBuilder().setPlan(m));
  }

  private static SnapshotRecord stored(Absence of) {
    var m =
        ExpectedWire.Absence.newBuilder()
            .setNode(RegistryCodec.encode(of.node()).toByteString())
            .setService(RegistryCodec.encode(of.service()).toByteString())
            .setCause(of.cause().name())
            .setSince(of.sinceMillis())
            .setUntil(of.untilMillis())
            .setDeclared(of.declared())
            .setStopped(of.stopped());
    of.checks().forEach(each -> m.addChecks(RegistryCodec.encode(each).toByteString()));
    return record(ExpectedWire.Stored.newBuilder().setAbsence(m));
  }

  private static SnapshotRecord stored(Removal of) {
    var m =
        ExpectedWire.Removal.newBuilder()
            .setNode(of.node())
            .setServiceId(of.serviceId())
            .setService(of.service())
            .setReason(of.reason().name())
            .setAuthor(of.author())
            .setMillis(of.millis())
            .setUnreported(of.unreported());
    return record(ExpectedWire.Stored.newBuilder().setRemoval(m));
  }

  private static SnapshotRecord record(ExpectedWire.Stored.Builder content) {
    return SnapshotRecord.newBuilder().setExpected(content).build();
  }

  /** Adds a record of a snapshot; throws {@link IllegalArgumentException} if it is invalid. */
  public static ExpectedState plus(ExpectedState state, ExpectedWire.Stored m) {
    return switch (m.getKindCase()) {
      case PLAN -> state.with(m.getPlan().getNode(), plan(m.getPlan()));
      case ABSENCE -> state.plus(absence(m.getAbsence()));
      case REMOVAL -> state.plus(removal(m.getRemoval()));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the snapshot contains data from a newer version of discovery");
    };
  }

  private static MachinePlan plan(ExpectedWire.Plan m) {
    return new MachinePlan(
        TreePMap.from(m.getDeclaredMap()),
        m.getAutoscaled(),
        m.getStopsUntil(),
        m.getRetiresUntil(),
        m.getAuthor());
  }

  private static Removal removal(ExpectedWire.Removal m) {
    return new Removal(
        m.getNode(),
        m.getServiceId(),
        m.getService(),
        Removal.Reason.valueOf(m.getReason()),
        m.getAuthor(),
        m.getMillis(),
        m.getUnreported());
  }

  private static Absence absence(ExpectedWire.Absence m) {
    try {
      List<Check> checks = new ArrayList<>();
      for (ByteString each : m.getChecksList()) {
        checks.add(RegistryCodec.decode(io.discovery.catalog.wire.Check.parseFrom(each)));
      }
      return new Absence(
          RegistryCodec.decode(io.discovery.catalog.wire.Node.parseFrom(m.getNode())),
          RegistryCodec.decode(io.discovery.catalog.wire.Service.parseFrom(m.getService())),
          Absence.Cause.valueOf(m.getCause()),
          m.getSince(),
          m.getUntil(),
          checks,
          m.getDeclared(),
          m.getStopped());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("snapshot record is damaged: " + e.getMessage(), e);
    }
  }
}
