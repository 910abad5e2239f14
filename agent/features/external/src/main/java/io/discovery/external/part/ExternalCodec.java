package io.discovery.external.part;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.discovery.catalog.codec.RegistryCodec;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.external.part.ExternalCommands.Assignment;
import io.discovery.external.part.ExternalCommands.Finding;
import io.discovery.external.part.ExternalCommands.Intervene;
import io.discovery.external.wire.ExternalWire;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Converts external services to and from the messages of {@code external.proto}. */
final class ExternalCodec {
  private ExternalCodec() {}

  static ExternalWire.Change encode(ExternalCommands command) {
    ExternalWire.Change.Builder m = ExternalWire.Change.newBuilder();
    switch (command) {
      case ExternalCommands.Declare c ->
          m.setDeclare(
              ExternalWire.Declare.newBuilder()
                  .setServer(c.server())
                  .addAllChanged(c.changed().stream().map(ExternalCodec::encode).toList())
                  .addAllWithdrawn(c.withdrawn()));
      case ExternalCommands.Assign c ->
          m.setAssign(
              ExternalWire.Assign.newBuilder()
                  .addAllAssignments(c.assignments().stream().map(ExternalCodec::encode).toList()));
      case ExternalCommands.Report c ->
          m.setReport(
              ExternalWire.Report.newBuilder()
                  .setRunner(c.runner())
                  .setVersion(c.version())
                  .addAllFindings(c.findings().stream().map(ExternalCodec::encode).toList()));
      case Intervene c -> m.setIntervene(intervention(c));
      case ExternalCommands.EndIntervention c ->
          m.setEnd(
              ExternalWire.EndIntervention.newBuilder()
                  .setNode(c.node())
                  .setCheckId(c.checkId())
                  .setUntil(c.until()));
    }
    return m.build();
  }

  static ExternalWire.Declaration encode(ExternalService of) {
    ExternalWire.Declaration.Builder m =
        ExternalWire.Declaration.newBuilder()
            .setNode(of.node())
            .setAddress(of.address())
            .addAllRunOn(of.runOn())
            .setConfirm(of.confirm())
            .setDefinition(of.definition())
            .setDigest(of.digest())
            .setFile(of.file());
    if (of.service() != null) {
      m.setService(RegistryCodec.encode(of.service()).toByteString());
    }
    of.checks().forEach(each -> m.addChecks(RegistryCodec.encode(each).toByteString()));
    return m.build();
  }

  private static ExternalWire.Assignment encode(Assignment of) {
    return ExternalWire.Assignment.newBuilder()
        .setKey(of.key())
        .setRunner(of.runner())
        .setConfirmer(of.confirmer())
        .build();
  }

  private static ExternalWire.Finding encode(Finding of) {
    return ExternalWire.Finding.newBuilder()
        .setKey(of.key())
        .setCheckId(of.checkId())
        .setStatus(of.status().wireName())
        .setOutput(of.output())
        .build();
  }

  private static ExternalWire.Intervention intervention(Intervene of) {
    return ExternalWire.Intervention.newBuilder()
        .setNode(of.node())
        .setCheck(RegistryCodec.encode(of.check()).toByteString())
        .setWeight(of.weight())
        .setUntil(of.until())
        .build();
  }

  static ExternalCommands decode(ExternalWire.Change m) {
    return switch (m.getKindCase()) {
      case DECLARE ->
          new ExternalCommands.Declare(
              m.getDeclare().getServer(),
              m.getDeclare().getChangedList().stream().map(ExternalCodec::decode).toList(),
              m.getDeclare().getWithdrawnList());
      case ASSIGN ->
          new ExternalCommands.Assign(
              m.getAssign().getAssignmentsList().stream()
                  .map(it -> new Assignment(it.getKey(), it.getRunner(), it.getConfirmer()))
                  .toList());
      case REPORT ->
          new ExternalCommands.Report(
              m.getReport().getRunner(),
              m.getReport().getVersion(),
              m.getReport().getFindingsList().stream().map(ExternalCodec::decode).toList());
      case INTERVENE -> decode(m.getIntervene());
      case END ->
          new ExternalCommands.EndIntervention(
              m.getEnd().getNode(), m.getEnd().getCheckId(), m.getEnd().getUntil());
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  private static ExternalService decode(ExternalWire.Declaration m) {
    if (!m.hasService() && m.getChecksCount() != 1) {
      throw new IllegalArgumentException(
          "the declaration of an external service must contain a service or exactly one check");
    }
    return new ExternalService(
        m.getNode(),
        m.getAddress(),
        m.hasService()
            ? RegistryCodec.decode(
                parse(io.discovery.catalog.wire.Service.parser(), m.getService()))
            : null,
        m.getChecksList().stream().map(ExternalCodec::check).toList(),
        m.getRunOnList(),
        m.getConfirm(),
        m.getDefinition(),
        m.getDigest(),
        m.getFile());
  }

  private static Finding decode(ExternalWire.Finding m) {
    CheckStatus status =
        CheckStatus.ofWireName(m.getStatus())
            .orElseThrow(() -> new IllegalArgumentException("a result has an unknown status"));
    return new Finding(m.getKey(), m.getCheckId(), status, m.getOutput());
  }

  private static Intervene decode(ExternalWire.Intervention m) {
    return new Intervene(m.getNode(), check(m.getCheck()), m.getWeight(), m.getUntil());
  }

  private static Check check(ByteString bytes) {
    return RegistryCodec.decode(parse(io.discovery.catalog.wire.Check.parser(), bytes));
  }

  private static <T> T parse(Parser<T> parser, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("an external service is damaged: " + e.getMessage(), e);
    }
  }

  static Stream<SnapshotRecord> records(ExternalState state) {
    Stream<ExternalWire.Stored.Builder> entries =
        state.entries().values().stream()
            .map(it ->
                ExternalWire.Entry.newBuilder()
                    .setDeclaration(encode(it.service()))
                    .putAllDeclaredBy(it.declaredBy())
                    .setRunner(it.runner())
                    .setConfirmer(it.confirmer())
                    .addAllSuspected(it.suspected()))
            .map(it -> ExternalWire.Stored.newBuilder().setEntry(it));
    Stream<ExternalWire.Stored.Builder> runners =
        state.runners().entrySet().stream()
            .map(it ->
                ExternalWire.Runner.newBuilder()
                    .setNode(it.getKey())
                    .setIndex(it.getValue().index())
                    .setVersion(it.getValue().version()))
            .map(it -> ExternalWire.Stored.newBuilder().setRunner(it));
    Stream<ExternalWire.Stored.Builder> interventions =
        state.interventions().values().stream()
            .map(it -> ExternalWire.Stored.newBuilder().setIntervention(intervention(it)));
    return Stream.concat(entries, Stream.concat(runners, interventions))
        .map(stored ->
            SnapshotRecord.newBuilder().setExternal(stored.build().toByteString()).build());
  }

  static long recordCount(ExternalState state) {
    return (long) state.entries().size() + state.runners().size() + state.interventions().size();
  }

  static ExternalState plus(ExternalState state, ExternalWire.Stored m) {
    return switch (m.getKindCase()) {
      case ENTRY -> {
        ExternalWire.Entry of = m.getEntry();
        yield state.plus(
            new ExternalState.Entry(
                decode(of.getDeclaration()),
                TreePMap.from(of.getDeclaredByMap()),
                of.getRunner(),
                of.getConfirmer(),
                TreePSet.from(of.getSuspectedList())));
      }
      case RUNNER -> {
        ExternalWire.Runner of = m.getRunner();
        yield state.withRunners(
            state
                .runners()
                .plus(of.getNode(), new ExternalState.Runner(of.getIndex(), of.getVersion())));
      }
      case INTERVENTION -> {
        Intervene of = decode(m.getIntervention());
        yield state.withInterventions(state.interventions().plus(of.key(), of));
      }
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the snapshot contains data from a newer version of discovery");
    };
  }
}
