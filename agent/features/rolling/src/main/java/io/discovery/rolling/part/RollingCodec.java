package io.discovery.rolling.part;

import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.rolling.part.RollingCommands.Decision;
import io.discovery.rolling.part.RollingState.NodeTurns;
import io.discovery.rolling.wire.RollingWire;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts rolling restarts to and from the messages of {@code rolling.proto}. */
final class RollingCodec {
  private RollingCodec() {}

  static RollingWire.Change encode(RollingCommands command) {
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
      case RollingCommands.Allow c -> m.setAllow(encode(c.decision(), c.millis()));
      case RollingCommands.Accept c -> m.setAccept(encode(c.decision()));
      case RollingCommands.Stop c -> m.setStop(c.node());
    }
    return m.build();
  }

  private static RollingWire.Allowance encode(Decision decision, long millis) {
    return RollingWire.Allowance.newBuilder()
        .setDecision(encode(decision))
        .setMillis(millis)
        .build();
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
    RollingWire.Request.Builder m = RollingWire.Request.newBuilder();
    Turn.Run run = of.run();
    if (!run.equals(Turn.Run.NONE)) {
      m.setRun(
          RollingWire.Run.newBuilder()
              .addAllServed(run.served())
              .setCatalogAgeMillis(run.catalogAgeMillis())
              .setDigest(run.digest())
              .addAllResources(run.resources())
              .setUnfinished(run.unfinished())
              .setOnlyPassing(run.onlyPassing())
              .setKeeps(run.assessment().keeps())
              .setWasDown(run.assessment().wasDown())
              .addAllDoubts(numbers(run.assessment().doubts())));
    }
    return m.setId(of.id())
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
              .setSince(turn.sinceMillis())
              .addAllExempt(turn.admission().exempt())
              .setCompiled(turn.admission().compiledMillis())
              .setDue(turn.admission().dueMillis())
              .setLost(turn.admission().lostMillis()));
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

  private static Stream<RollingWire.Stored.Builder> encode(BudgetState of) {
    List<RollingWire.Stored.Builder> all = new ArrayList<>();
    for (BudgetState.Allowance each : of.allowances().values()) {
      all.add(
          RollingWire.Stored.newBuilder()
              .setAllowance(encode(each.decision(), each.untilMillis())));
    }
    for (BudgetState.Stopped each : of.stopped().values()) {
      all.add(
          RollingWire.Stored.newBuilder()
              .setStopped(
                  RollingWire.Stopped.newBuilder()
                      .setNode(each.node())
                      .putAllInstances(each.instances())
                      .setSince(each.sinceMillis())
                      .setLeft(each.left())));
    }
    of.repairs()
        .forEach((service, time) ->
            all.add(
                RollingWire.Stored.newBuilder()
                    .setRepair(RollingWire.Repair.newBuilder().setService(service).setTime(time))));
    of.departures()
        .forEach((node, each) ->
            all.add(
                RollingWire.Stored.newBuilder()
                    .setDeparture(
                        RollingWire.Departure.newBuilder()
                            .setNode(node)
                            .setSince(each.sinceMillis())
                            .putAllSizes(each.sizes()))));
    for (Acceptance each : of.acceptances().values()) {
      all.add(
          RollingWire.Stored.newBuilder()
              .setAcceptance(
                  RollingWire.Acceptance.newBuilder()
                      .setDecision(encode(each.decision()))
                      .addAllDoubts(numbers(each.doubts()))
                      .setUntil(each.untilMillis())));
    }
    return all.stream();
  }

  @SuppressWarnings("EnumOrdinal") // the order is part of the format
  private static List<Integer> numbers(List<Doubt> doubts) {
    return doubts.stream().map(Doubt::ordinal).toList();
  }

  private static List<Doubt> doubts(List<Integer> numbers) {
    List<Doubt> all = List.of(Doubt.values());
    if (numbers.stream().anyMatch(it -> it < 0 || it >= all.size())) {
      throw new IllegalArgumentException(
          "a turn has a result that only a newer version of discovery supports");
    }
    return numbers.stream().map(all::get).toList();
  }

  static RollingCommands decode(RollingWire.Change m) {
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
      case ALLOW ->
          new RollingCommands.Allow(decode(m.getAllow().getDecision()), m.getAllow().getMillis());
      case ACCEPT -> new RollingCommands.Accept(decode(m.getAccept()));
      case STOP -> new RollingCommands.Stop(m.getStop());
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  private static Decision decode(RollingWire.Decision m) {
    return new Decision(m.getService(), m.getAuthor(), m.getReason());
  }

  @SuppressWarnings("EnumOrdinal") // the order is part of the format
  private static Turn.Request decode(RollingWire.Request m) {
    if (m.getState() == RollingWire.State.UNRECOGNIZED) {
      throw new IllegalArgumentException(
          "a turn has a state that only a newer version of discovery supports");
    }
    return new Turn.Request(
        m.getId(),
        m.getServiceIdsList(),
        m.getReboot(),
        Turn.State.values()[m.getStateValue()],
        m.getAuthor(),
        m.getReason(),
        m.getLimitMillis(),
        m.getProblem(),
        new Turn.Run(
            m.getRun().getServedList(),
            m.getRun().getCatalogAgeMillis(),
            m.getRun().getDigest(),
            m.getRun().getResourcesList(),
            m.getRun().getUnfinished(),
            new Turn.Assessment(
                m.getRun().getKeeps(), m.getRun().getWasDown(), doubts(m.getRun().getDoubtsList())),
            m.getRun().getOnlyPassing()));
  }

  private static Turn decode(RollingWire.Turn m) {
    return new Turn(
        decode(m.getRequest()),
        new TreeMap<>(m.getInstancesMap()),
        m.getQueued(),
        m.getSince(),
        new Turn.Admission(m.getExemptList(), m.getCompiled(), m.getDue(), m.getLost()));
  }

  private static BudgetState.Stopped decode(RollingWire.Stopped m) {
    return new BudgetState.Stopped(
        m.getNode(), new TreeMap<>(m.getInstancesMap()), m.getSince(), m.getLeft());
  }

  private static Acceptance decode(RollingWire.Acceptance m) {
    return new Acceptance(decode(m.getDecision()), doubts(m.getDoubtsList()), m.getUntil());
  }

  private static BudgetState departed(BudgetState to, RollingWire.Departure m) {
    return to.withDepartures(
        to.departures()
            .plus(
                m.getNode(),
                new Departures.Departure(m.getSince(), new TreeMap<>(m.getSizesMap()))));
  }

  static Stream<SnapshotRecord> records(RollingState state) {
    return Stream.concat(
            state.nodes().values().stream().map(RollingCodec::encode),
            Stream.concat(
                state.pauses().values().stream().map(RollingCodec::encode),
                encode(state.budgets())))
        .map(stored ->
            SnapshotRecord.newBuilder().setRolling(stored.build().toByteString()).build());
  }

  static long recordCount(RollingState state) {
    BudgetState budgets = state.budgets();
    return (long) state.nodes().size()
        + state.pauses().size()
        + budgets.allowances().size()
        + budgets.stopped().size()
        + budgets.repairs().size()
        + budgets.departures().size()
        + budgets.acceptances().size();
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
      case ALLOWANCE ->
          state.with(
              state
                  .budgets()
                  .plus(
                      new BudgetState.Allowance(
                          decode(m.getAllowance().getDecision()), m.getAllowance().getMillis())));
      case STOPPED -> state.with(state.budgets().plus(decode(m.getStopped())));
      case DEPARTURE -> state.with(departed(state.budgets(), m.getDeparture()));
      case ACCEPTANCE -> state.with(state.budgets().accepting(decode(m.getAcceptance())));
      case REPAIR ->
          state.with(state.budgets().repaired(m.getRepair().getService(), m.getRepair().getTime()));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the snapshot contains data from a newer version of discovery");
    };
  }
}
