package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.leader.AgentContacts;
import io.discovery.catalog.leader.ContactReport;
import io.discovery.catalog.leader.Doubt;
import io.discovery.catalog.registry.RefusedFailure;
import io.discovery.catalog.registry.Registry;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.Calls;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.AgentStatus;
import io.discovery.rpc.wire.HeardAgentsReply;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Feeds this server's {@link AgentContacts}, and collects those of all servers for the leader. Any
 * thread; returns at once.
 */
public final class ContactExchange {
  /** Timeout of the question to another server, ms. The removal of dead machines waits for it. */
  private static final int CALL_MILLIS = 500;

  /** The same for a server that answers heartbeats, and so is busy at most. */
  private static final int BUSY_CALL_MILLIS = 2_000;

  private final AgentContacts contacts = new AgentContacts();
  private final Scheduler scheduler;
  private final LocalServer local;
  private final CatalogAccess catalog;
  private final Calls servers;
  private final ToLongFunction<UUID> lastContactMillis;
  private final long heartbeatMillis;

  /**
   * @param lastContactMillis the time since a server's last Raft message; negative without one
   */
  public ContactExchange(
      Scheduler scheduler,
      LocalServer local,
      CatalogAccess catalog,
      Calls servers,
      ToLongFunction<UUID> lastContactMillis,
      Timing timing) {
    this.scheduler = scheduler;
    this.local = local;
    this.catalog = catalog;
    this.servers = servers;
    this.lastContactMillis = lastContactMillis;
    heartbeatMillis = TimeUnit.NANOSECONDS.toMillis(timing.heartbeatNanos());
  }

  /**
   * @param status an encoded {@link AgentStatus}
   */
  synchronized void called(PeerIdentity agent, byte[] status) {
    boolean stalling =
        status.length > 0
            && Wire.parse("agent status", AgentStatus::parseFrom, status).getStalling();
    contacts.called(scheduler.nanos(), agent.server(), agent.principal(), stalling, registry());
  }

  synchronized void refused(PeerIdentity agent, Command command, String why) {
    contacts.refused(
        scheduler.nanos(), agent.server(), agent.principal(), command, why, registry());
  }

  synchronized void refusedAt(String address, String why) {
    contacts.refusedAt(scheduler.nanos(), address, why, registry());
  }

  synchronized void disconnected(PeerIdentity agent) {
    contacts.disconnected(agent.server());
  }

  private Registry registry() {
    return catalog.published().snapshot().registry();
  }

  synchronized ContactReport here() {
    return contacts.report(
        scheduler.nanos(), local.identity().principal(), registry().nodes().size());
  }

  /** Completes with the reports of the servers that answer in time; never fails. */
  public CompletableFuture<ContactReport> everywhere() {
    Status status = local.status();
    CompletableFuture<ContactReport> all = CompletableFuture.completedFuture(here());
    for (Member each : status == null ? List.<Member>of() : status.configuration().members()) {
      long silent = lastContactMillis.applyAsLong(each.id());
      if (!each.id().equals(local.self())
          && silent >= 0
          && silent < AgentContacts.RECENT.toMillis()) {
        int millis =
            silent < Math.max(CALL_MILLIS, 2 * heartbeatMillis) ? BUSY_CALL_MILLIS : CALL_MILLIS;
        all = all.thenCombine(ask(each.address(), millis), ContactReport::plus);
      }
    }
    return all;
  }

  private CompletableFuture<ContactReport> ask(String server, int millis) {
    // The reply arrives on the event loop of Raft, and may have thousands of names.
    CompletableFuture<ContactReport> report =
        servers
            .call(server, new Call(Call.Method.HEARD_AGENTS, "", millis, new byte[0]))
            .toCompletableFuture()
            .thenApplyAsync(
                reply -> reply.isDone() ? decode(reply.body()) : ContactReport.NONE,
                scheduler.shared());
    return scheduler
        .orTimeout(report, Duration.ofMillis(millis))
        .exceptionally(_ -> ContactReport.NONE);
  }

  static byte[] encode(ContactReport report) {
    HeardAgentsReply.Builder reply = HeardAgentsReply.newBuilder();
    for (RefusedFailure each : report.failures()) {
      reply.addFailures(
          HeardAgentsReply.Failure.newBuilder()
              .setNode(each.node())
              .setServiceId(each.serviceId()));
    }
    return reply
        .putAllRefusals(report.refusals())
        .addAllNodes(report.callers())
        .addAllOutdated(Doubt.OUTDATED.among(report.doubts()))
        .addAllStalling(Doubt.STALLING.among(report.doubts()))
        .addAllRefused(Doubt.REFUSED.among(report.doubts()))
        .build()
        .toByteArray();
  }

  static ContactReport decode(byte[] body) {
    HeardAgentsReply reply = Wire.parse("heard agents", HeardAgentsReply::parseFrom, body);
    Map<String, Doubt> doubts = new HashMap<>();
    reply.getOutdatedList().forEach(each -> doubts.put(each, Doubt.OUTDATED));
    reply.getStallingList().forEach(each -> doubts.put(each, Doubt.STALLING));
    reply.getRefusedList().forEach(each -> doubts.put(each, Doubt.REFUSED));
    Set<RefusedFailure> failures = new HashSet<>();
    reply
        .getFailuresList()
        .forEach(it -> failures.add(new RefusedFailure(it.getNode(), it.getServiceId())));
    return new ContactReport(
        new HashSet<>(reply.getNodesList()), doubts, failures, reply.getRefusalsMap());
  }
}
