package io.discovery.fleet.part;

import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.fleet.wire.FleetWire;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Converts reports and records to and from the messages of {@code fleet.proto}. */
final class FleetCodec {
  private FleetCodec() {}

  static FleetWire.Report encode(FleetCommands command) {
    var m = FleetWire.Report.newBuilder().setNode(command.node());
    switch (command) {
      case FleetCommands.ReportPuppet c -> {
        m.setSentAt(c.sentAt()).setPuppet(wire(c.status()));
        for (ResourceChange each : c.resources()) {
          m.addResources(
              FleetWire.Resource.newBuilder()
                  .setName(each.name())
                  .setPath(each.path())
                  .setEffect(each.effect().name()));
        }
      }
      case FleetCommands.ReportLookups c ->
          m.setSentAt(c.sentAt()).setLookups(wire(c.lookups()).setIncomplete(c.incomplete()));
    }
    return m.build();
  }

  /**
   * Decodes a report.
   *
   * @throws IllegalArgumentException if it is of a newer version
   */
  static FleetCommands decode(FleetWire.Report m) {
    if (m.hasLookups()) {
      return new FleetCommands.ReportLookups(
          m.getNode(), lookups(m.getLookups()), m.getLookups().getIncomplete(), m.getSentAt());
    }
    if (!m.hasPuppet()) {
      throw new IllegalArgumentException("the report is from a newer version of discovery");
    }
    List<ResourceChange> resources = new ArrayList<>();
    for (FleetWire.Resource each : m.getResourcesList()) {
      resources.add(
          new ResourceChange(
              each.getName(), each.getPath(), ResourceChange.Effect.valueOf(each.getEffect())));
    }
    return new FleetCommands.ReportPuppet(
        m.getNode(), status(m.getPuppet()), resources, m.getSentAt());
  }

  /** One record for each machine. */
  static Stream<SnapshotRecord> records(FleetState of) {
    return of.machines().entrySet().stream().map(each -> stored(each.getKey(), each.getValue()));
  }

  private static SnapshotRecord stored(String node, MachineRecord of) {
    var m =
        FleetWire.Machine.newBuilder()
            .setNode(node)
            .setReported(of.reported())
            .setLookups(wire(of.lookups().all()))
            .setLookupsSince(of.lookups().since())
            .setLookupsDropped(of.lookups().dropped());
    if (of.puppet() != null) {
      m.setPuppet(wire(of.puppet()));
    }
    if (of.applied() != null) {
      m.setApplied(wire(of.applied()));
    }
    return SnapshotRecord.newBuilder().setFleet(m.build().toByteString()).build();
  }

  static FleetState plus(FleetState state, FleetWire.Machine m) {
    return state.with(
        m.getNode(),
        new MachineRecord(
            m.getReported(),
            m.hasPuppet() ? status(m.getPuppet()) : null,
            m.hasApplied() ? run(m.getApplied()) : null,
            new LookupHistory(
                lookups(m.getLookups()), m.getLookupsSince(), m.getLookupsDropped())));
  }

  private static FleetWire.Puppet.Builder wire(PuppetStatus of) {
    var m = FleetWire.Puppet.newBuilder().setOverdueSeconds(of.overdueSeconds());
    if (of.run() != null) {
      m.setRun(wire(of.run()));
    }
    return of.disabled() == null ? m : m.setDisabled(of.disabled());
  }

  private static FleetWire.Run.Builder wire(PuppetRun of) {
    return FleetWire.Run.newBuilder()
        .setStarted(of.started())
        .setEnded(of.ended())
        .setVersion(of.version())
        .setEnvironment(of.environment())
        .setChanged(of.changed())
        .setFailed(of.failed())
        .setPending(of.pending())
        .setOutcome(of.outcome().name())
        .setHeld(of.held())
        .setFailure(of.failure());
  }

  private static FleetWire.Lookups.Builder wire(List<LastLookup> all) {
    var m = FleetWire.Lookups.newBuilder();
    for (LastLookup each : all) {
      ServiceLookup of = each.lookup();
      m.addLookups(
          FleetWire.Lookup.newBuilder()
              .setService(of.service())
              .setDatacenter(of.datacenter())
              .setVia(of.via().name())
              .setClient(of.client())
              .setLast(each.time()));
    }
    return m;
  }

  private static PuppetStatus status(FleetWire.Puppet m) {
    return new PuppetStatus(
        m.hasRun() ? run(m.getRun()) : null,
        m.hasDisabled() ? m.getDisabled() : null,
        m.getOverdueSeconds());
  }

  private static PuppetRun run(FleetWire.Run m) {
    return new PuppetRun(
        m.getStarted(),
        m.getEnded(),
        m.getVersion(),
        m.getEnvironment(),
        m.getChanged(),
        m.getFailed(),
        m.getPending(),
        PuppetRun.Outcome.valueOf(m.getOutcome()),
        m.getHeld(),
        m.getFailure());
  }

  private static List<LastLookup> lookups(FleetWire.Lookups m) {
    List<LastLookup> all = new ArrayList<>();
    for (FleetWire.Lookup each : m.getLookupsList()) {
      ServiceLookup.Via via = ServiceLookup.Via.valueOf(each.getVia());
      all.add(
          new LastLookup(
              new ServiceLookup(each.getService(), each.getDatacenter(), via, each.getClient()),
              each.getLast()));
    }
    return all;
  }
}
