package io.discovery.git;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.LeaderRelay;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.git.GitJson.HistoryJson;
import io.discovery.git.GitJson.PlanJson;
import io.discovery.git.GitJson.SourceJson;
import io.discovery.git.part.GitCommands;
import io.discovery.git.part.GitProblem;
import io.discovery.raft.ReadConsistency;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/git}: the sources from which the leader writes keys.
 *
 * @param sources null on a client agent, which forwards these requests
 */
record GitEndpoints(AgentParts agent, @Nullable GitSync sources) implements Endpoints {
  /** Time for the leader to fetch, which may be the first clone of a large repository. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int DEFAULT_VERSIONS = 20;
  private static final int MAX_VERSIONS = 100;
  private static final int ACCEPTED = 202;
  private static final int CONFLICT = 409;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/git/", Route.Scope.CLUSTER)
        .get("status", Permission.KEY_READ, this::status, "State of all Git sources.")
        .get(
            "diff/",
            Permission.KEY_READ,
            this::diff,
            "What a Git source's newest commit would change.")
        .get("history/", Permission.KEY_READ, this::history, "A key's earlier values in Git.")
        .put("sync/", Permission.KEY_WRITE, this::sync, "Fetches a Git source now.")
        .put(
            "accept/",
            Permission.KEY_WRITE,
            this::accept,
            "Applies a Git commit that awaits approval.")
        .put("reset/", Permission.KEY_WRITE, this::reset, "Reverts edited keys of a Git source.")
        .delete(
            "source/",
            Permission.KEY_WRITE,
            this::forget,
            "Removes a Git source, but keeps its keys.")
        .post(
            "webhook/",
            Permission.NONE,
            this::webhook,
            "Fetches a Git source; needs its webhook secret.")
        .forwarding(WebhookSecret.HEADERS);
  }

  /** Without a leader, and with {@code stale}, it answers what this server has. */
  private void status(HttpExchange exchange) {
    exchange.after(
        exchange.query().has("stale") || !agent.catalog().published().knownLeader()
            ? CompletableFuture.completedStage(null)
            : agent.catalog().current(ReadConsistency.LEASE),
        _ ->
            exchange.json(
                git().status().stream()
                    .filter(each -> exchange.shows(onPrefix(each, Level.READ)))
                    .map(each -> SourceJson.of(each, agent.catalog().wallTimes()))));
  }

  private void sync(HttpExchange exchange) {
    sync(exchange, source(exchange, Level.WRITE).name(), exchange.query().flag("async"));
  }

  private void sync(HttpExchange exchange, String name, boolean async) {
    onLeader(
        exchange,
        "PUT",
        "/v1/git/sync/" + name + "?async=" + async,
        () -> {
          CompletionStage<Boolean> done = git().sync(name);
          if (async && !done.toCompletableFuture().isCompletedExceptionally()) {
            exchange.answer(ResponseContent.text(ACCEPTED, "the leader fetches " + name + " now"));
          } else {
            answerResult(exchange, name, done);
          }
        });
  }

  private void accept(HttpExchange exchange) {
    String name = source(exchange, Level.WRITE).name();
    String commit = exchange.query().text("commit").toLowerCase(Locale.ROOT);
    if (!commit.matches("[0-9a-f]{7,40}")) {
      throw HttpProblem.bad(
          "Invalid commit: set the parameter \"commit\" to at least the first 7 characters of the"
              + " commit id that \"discovery git status\" shows");
    }
    onLeader(
        exchange,
        "PUT",
        "/v1/git/accept/" + name + "?commit=" + commit,
        () -> answerResult(exchange, name, git().accept(name, commit)));
  }

  private void answerResult(HttpExchange exchange, String name, CompletionStage<Boolean> done) {
    exchange.after(
        done,
        inEffect -> {
          GitStatus status = known(name);
          GitProblem problem = status.problem();
          if (!inEffect && problem != null) {
            throw new HttpProblem(CONFLICT, status.findings().getFirst());
          }
          exchange.json(SourceJson.of(status, agent.catalog().wallTimes()));
        });
  }

  /** The secret takes the place of a permission: the request can only cause a fetch. */
  private void webhook(HttpExchange exchange) {
    GitStatus source = git().status(exchange.tail());
    GitSettings settings = source == null ? null : source.settings();
    String secret = settings == null ? "" : settings.webhookSecret().reveal();
    if (secret.isEmpty()) {
      throw webhookDenied();
    }
    exchange.body(
        HttpLimits.BODY,
        body -> {
          if (!WebhookSecret.isProven(secret, exchange.request()::getHeader, body)) {
            throw webhookDenied();
          }
          sync(exchange, exchange.tail(), /* async= */ true);
        });
  }

  /** The same answer for an unknown source, whose name is not public. */
  private static HttpProblem webhookDenied() {
    return HttpProblem.denied(
        "unknown Git source or wrong secret; check the name in the webhook's URL, and set the same"
            + " webhook_secret in git_sync and in the webhook");
  }

  private void diff(HttpExchange exchange) {
    GitStatus source = source(exchange, Level.READ);
    onLeader(
        exchange,
        "GET",
        "/v1/git/diff/" + source.name() + "?leader",
        () ->
            exchange.after(
                git().preview(source.name()),
                plan -> exchange.json(PlanJson.of(plan, known(source.name()).source()))));
  }

  private void history(HttpExchange exchange) {
    String key = exchange.tail("Missing key name");
    exchange.require(Requirement.read(Resource.KEY, key));
    Long given = exchange.query().unsigned("limit");
    if (given != null && (given < 1 || given > MAX_VERSIONS)) {
      throw HttpProblem.bad("Invalid limit: write a number from 1 to " + MAX_VERSIONS);
    }
    int limit = given == null ? DEFAULT_VERSIONS : given.intValue();
    onLeader(
        exchange,
        "GET",
        "/v1/git/history/" + PercentEncoding.encodePath(key) + "?limit=" + limit,
        () -> {
          String name = sourceOf(key);
          exchange.after(
              git().history(name, key, limit),
              history -> exchange.json(HistoryJson.of(name, key, history, agent.state())));
        });
  }

  /** A key that Git has deleted has no owner, but still a history. */
  private String sourceOf(String key) {
    for (GitStatus each : git().status()) {
      GitSettings settings = each.settings();
      if (settings != null && key.startsWith(settings.mapping().prefix())) {
        return each.name();
      }
    }
    throw HttpProblem.notFound(
        ("key \"%s\" has no history, because it is not below the prefix of a Git source;"
                + " \"discovery git status\" lists the prefixes")
            .formatted(key));
  }

  private void reset(HttpExchange exchange) {
    String name = source(exchange, Level.WRITE).name();
    exchange.write(agent.catalog(), new GitCommands.Reset(name), HttpProblem::bad);
  }

  private void forget(HttpExchange exchange) {
    GitStatus source = source(exchange, Level.WRITE);
    if (source.settings() != null) {
      throw new HttpProblem(
          CONFLICT,
          "cannot forget the Git source %s, because it is still configured; remove it from git_sync on all servers first"
              .formatted(source.name()));
    }
    exchange.write(agent.catalog(), new GitCommands.Forget(source.name()), HttpProblem::bad);
  }

  /** The source that the path names, if the client has that permission for all its keys. */
  private GitStatus source(HttpExchange exchange, Level level) {
    GitStatus source = known(exchange.tail("Missing name of the Git source"));
    exchange.require(onPrefix(source, level));
    return source;
  }

  private GitStatus known(String name) {
    GitStatus source = git().status(name);
    if (source == null) {
      throw HttpProblem.notFound(
          "there is no Git source \"" + name + "\"; \"discovery git status\" lists the sources");
    }
    return source;
  }

  private static Requirement onPrefix(GitStatus source, Level level) {
    return new Requirement.Prefix(Resource.KEY, source.prefix(), level);
  }

  private GitSync git() {
    if (sources == null) {
      throw HttpProblem.notFound("only servers have Git sources; send the request to a server");
    }
    return sources;
  }

  private void onLeader(HttpExchange exchange, String method, String target, Runnable here) {
    new LeaderRelay(agent, TIMEOUT).answer(exchange, method, target, here);
  }
}
