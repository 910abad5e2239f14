package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.Versioned;
import io.discovery.document.DocumentException;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.raft.Configuration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/operator/autopilot}: the settings by which the leader manages the servers, and the
 * health of each server.
 */
final class AutopilotEndpoints {
  /** Largest body, bytes: all settings together have some hundred. */
  private static final int MAX_BODY = 64 << 10;

  private static final String UNREADABLE = "Error parsing autopilot config: ";

  private final ServerView servers;
  private final CatalogAccess catalog;
  private final AgentInfo info;

  AutopilotEndpoints(ServerView servers, CatalogAccess catalog, AgentInfo info) {
    this.servers = servers;
    this.catalog = catalog;
    this.info = info;
  }

  private @Nullable Versioned<AutopilotSettings> stored() {
    return catalog.published().snapshot().autopilot();
  }

  private AutopilotSettings current() {
    Versioned<AutopilotSettings> stored = stored();
    return stored == null ? servers.autopilotSettings() : stored.value();
  }

  void configuration(HttpExchange exchange) throws IOException {
    AutopilotSettings s = current();
    Versioned<AutopilotSettings> stored = stored();
    exchange.answer(
        ResponseContent.json(
            exchange
                .json()
                .object()
                .flag("CleanupDeadServers", s.cleanupDeadServers())
                .text("LastContactThreshold", Durations.format(s.lastContactThreshold()))
                .number("MaxTrailingLogs", s.maxTrailingLogs())
                .number("MinQuorum", s.minQuorum())
                .text("ServerStabilizationTime", Durations.format(s.serverStabilizationTime()))
                .text("RedundancyZoneTag", "")
                .flag("DisableUpgradeMigration", false)
                .text("UpgradeVersionTag", "")
                .number("CreateIndex", stored == null ? 0 : stored.createIndex())
                .number("ModifyIndex", stored == null ? 0 : stored.modifyIndex())
                .end()));
  }

  /** Changes the settings. Keys that the body omits keep their values. */
  void configure(HttpExchange exchange) {
    @Nullable Long index = exchange.query().unsignedOfWrite("cas");
    OptionalLong cas = index == null ? OptionalLong.empty() : OptionalLong.of(index);
    exchange.body(
        MAX_BODY,
        body ->
            exchange.after(
                exchange.submit(catalog, new Command.AutopilotSet(read(body), cas)),
                applied ->
                    exchange.answer(
                        applied.result() instanceof Command.Result.Done
                            ? ResponseContent.TRUE
                            : ResponseContent.FALSE)));
  }

  private AutopilotSettings read(byte[] body) {
    Problems problems = new Problems(BodyProblems.SOURCE);
    try {
      Fields given = Fields.of(JsonDocument.readObject(BodyProblems.SOURCE, body), problems);
      AutopilotSettings before = current();
      AutopilotSettings settings =
          new AutopilotSettings(
              given.bool("CleanupDeadServers", before.cleanupDeadServers()),
              given.duration("LastContactThreshold", before.lastContactThreshold()),
              given.integer("MaxTrailingLogs", before.maxTrailingLogs(), 0, Integer.MAX_VALUE),
              Math.toIntExact(
                  given.integer("MinQuorum", before.minQuorum(), 0, Configuration.MAX_VOTERS)),
              given.duration("ServerStabilizationTime", before.serverStabilizationTime()));
      given.finishLeniently();
      if (problems.none()) {
        return settings;
      }
      throw unreadable(problems.all());
    } catch (DocumentException e) {
      throw unreadable(List.of(e.problem()));
    }
  }

  private static HttpProblem unreadable(List<Problem> problems) {
    return HttpProblem.bad(UNREADABLE + BodyProblems.of(problems).responseText());
  }

  void health(HttpExchange exchange) {
    exchange.after(servers.health(), found -> exchange.answer(report(exchange.json(), found)));
  }

  private ResponseContent report(JsonText out, List<ServerView.Health> found) throws IOException {
    long voters = found.stream().filter(each -> each.server().votes()).count();
    long healthy = found.stream().filter(each -> each.server().votes() && each.healthy()).count();
    boolean all = !found.isEmpty() && found.stream().allMatch(ServerView.Health::healthy);
    out.object()
        .flag("Healthy", all)
        .number("FailureTolerance", Math.max(0, healthy - (voters / 2 + 1)))
        .name("Servers")
        .list();
    for (ServerView.Health each : found) {
      server(out, each);
    }
    byte[] body = out.endList().end().finish();
    // Status and content type are Consul's: probes distinguish the two answers by them.
    return all
        ? ResponseContent.json(body)
        : ResponseContent.plain(429, new String(body, StandardCharsets.UTF_8));
  }

  private void server(JsonText out, ServerView.Health health) throws IOException {
    ServerView.Server server = health.server();
    Duration silent = health.lastContact().isNegative() ? Duration.ZERO : health.lastContact();
    out.object()
        .text("ID", server.id())
        .text("Name", server.node())
        .text("Address", server.address())
        .text("SerfStatus", server.alive() ? "alive" : "failed")
        .text("Version", info.identity().version())
        .flag("Leader", server.leads())
        .text("LastContact", Durations.format(silent))
        .number("LastTerm", catalog.published().term())
        .number("LastIndex", health.lastIndex())
        .flag("Healthy", health.healthy())
        .flag("Voter", server.votes())
        .text(
            "StableSince",
            Instant.ofEpochMilli(System.currentTimeMillis())
                .minus(health.since())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString())
        .end();
  }
}
