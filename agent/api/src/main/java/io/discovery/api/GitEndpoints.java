package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AclRule.Level;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.Command;
import io.discovery.catalog.GitCommands;
import io.discovery.catalog.GitProblem;
import io.discovery.git.GitSettings;
import io.discovery.git.GitStatus;
import io.discovery.git.GitSync;
import io.discovery.raft.ReadConsistency;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/git}: the sources from which the leader writes keys. */
final class GitEndpoints {
  /** Time for the leader to fetch, which may be the first clone of a large repository. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int DEFAULT_VERSIONS = 20;
  private static final int MAX_VERSIONS = 100;
  private static final int ACCEPTED = 202;
  private static final int CONFLICT = 409;

  private final @Nullable GitSync git;
  private final CatalogAccess catalog;
  private final LeaderRelay relay;

  /**
   * @param git null on a client agent, which forwards these requests
   */
  GitEndpoints(@Nullable GitSync git, CatalogAccess catalog, LeaderRelay relay) {
    this.git = git;
    this.catalog = catalog;
    this.relay = relay;
  }

  /** Without a leader, and with {@code stale}, it answers what this server has. */
  void status(HttpExchange exchange) {
    exchange.after(
        exchange.query().has("stale") || !catalog.published().knownLeader()
            ? CompletableFuture.completedStage(null)
            : catalog.current(ReadConsistency.LEASE),
        _ -> {
          JsonText out = exchange.json().list();
          for (GitStatus each : git().status()) {
            if (exchange.shows(onPrefix(each, Level.READ))) {
              GitShapes.status(out, each);
            }
          }
          exchange.answer(ResponseContent.json(out.endList()));
        });
  }

  void sync(HttpExchange exchange) throws IOException {
    sync(exchange, source(exchange, Level.WRITE).name(), exchange.query().flag("async"));
  }

  private void sync(HttpExchange exchange, String name, boolean async) throws IOException {
    relay.onLeader(
        exchange,
        "PUT",
        "/v1/git/sync/" + name + "?async=" + async,
        TIMEOUT,
        () -> {
          CompletionStage<Boolean> done = git().sync(name);
          if (async && !done.toCompletableFuture().isCompletedExceptionally()) {
            exchange.answer(ResponseContent.text(ACCEPTED, "the leader fetches " + name + " now"));
          } else {
            answerResult(exchange, name, done);
          }
        });
  }

  void accept(HttpExchange exchange) throws IOException {
    String name = source(exchange, Level.WRITE).name();
    String commit = exchange.query().text("commit").toLowerCase(Locale.ROOT);
    if (!commit.matches("[0-9a-f]{7,40}")) {
      throw HttpProblem.bad(
          "Invalid commit: write ?commit= and at least 7 digits of the id that discovery git status"
              + " shows");
    }
    relay.onLeader(
        exchange,
        "PUT",
        "/v1/git/accept/" + name + "?commit=" + commit,
        TIMEOUT,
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
          exchange.answer(ResponseContent.json(GitShapes.status(exchange.json(), status)));
        });
  }

  /** The secret takes the place of a permission: the request can only cause a fetch. */
  void webhook(HttpExchange exchange) {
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
        "no Git source of that name has this secret; set the same webhook_secret in git_sync and in"
            + " the webhook");
  }

  void diff(HttpExchange exchange) throws IOException {
    GitStatus source = source(exchange, Level.READ);
    relay.onLeader(
        exchange,
        "GET",
        "/v1/git/diff/" + source.name() + "?leader",
        TIMEOUT,
        () ->
            exchange.after(
                git().preview(source.name()),
                plan ->
                    exchange.answer(
                        ResponseContent.json(
                            GitShapes.plan(
                                exchange.json(), plan, known(source.name()).source())))));
  }

  void history(HttpExchange exchange) throws IOException {
    String key = exchange.tail("Missing key name");
    exchange.require(Requirement.read(Resource.KEY, key));
    Long given = exchange.query().unsigned("limit");
    if (given != null && (given < 1 || given > MAX_VERSIONS)) {
      throw HttpProblem.bad("Invalid limit: write a number from 1 to " + MAX_VERSIONS);
    }
    int limit = given == null ? DEFAULT_VERSIONS : given.intValue();
    relay.onLeader(
        exchange,
        "GET",
        "/v1/git/history/" + PercentEncoding.encodePath(key) + "?limit=" + limit,
        TIMEOUT,
        () -> {
          String name = sourceOf(key);
          exchange.after(
              git().history(name, key, limit),
              history ->
                  exchange.answer(
                      ResponseContent.json(
                          GitShapes.history(
                              exchange.json(),
                              name,
                              key,
                              history,
                              catalog.published().snapshot()))));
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
        "key \"%s\" is not below the prefix of a Git source, and only Git keeps earlier values; discovery git status lists the prefixes"
            .formatted(key));
  }

  void reset(HttpExchange exchange) {
    submit(exchange, new GitCommands.Reset(source(exchange, Level.WRITE).name()));
  }

  void forget(HttpExchange exchange) {
    GitStatus source = source(exchange, Level.WRITE);
    if (source.settings() != null) {
      throw new HttpProblem(
          CONFLICT,
          "Git source %s is still configured; remove it from git_sync on all servers first"
              .formatted(source.name()));
    }
    submit(exchange, new GitCommands.Forget(source.name()));
  }

  private void submit(HttpExchange exchange, Command command) {
    exchange.after(
        exchange.submit(catalog, command),
        applied -> {
          if (applied.result() instanceof Command.Result.Refused refused) {
            throw HttpProblem.bad(refused.why());
          }
          exchange.answer(ResponseContent.TRUE);
        });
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
      throw HttpProblem.notFound("no Git source \"" + name + "\"; discovery git status lists them");
    }
    return source;
  }

  private static Requirement onPrefix(GitStatus source, Level level) {
    return new Requirement.Prefix(Resource.KEY, source.prefix(), level);
  }

  private GitSync git() {
    if (git == null) {
      throw HttpProblem.notFound("only servers have Git sources; send the request to a server");
    }
    return git;
  }
}
