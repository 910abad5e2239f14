package io.discovery.snapshots;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpDate;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.RequestBodies;
import io.discovery.api.http.Response;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.PendingRestore;
import io.discovery.os.Failures;
import io.discovery.os.FileFailure;
import io.discovery.raft.ReadConsistency;
import io.discovery.runtime.Threads;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveWriter;
import io.vertx.core.http.HttpHeaders;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/snapshot}: saves the whole state as an archive, and replaces it with an archive. Long
 * operations run on virtual threads.
 */
final class SnapshotEndpoints implements Endpoints {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  /** The type that Consul's server derives from the first bytes. */
  private static final CharSequence TYPE = HttpHeaders.createOptimized("application/x-gzip");

  private static final int CHUNK_BYTES = 16 << 10;

  private static final String BUSY =
      "restore refused: another snapshot is being restored; retry later";

  private final CatalogAccess catalog;

  private final ServerView servers;
  private final Path spool;
  private final AtomicInteger saves = new AtomicInteger();

  /** Whether a restore is in progress; there is one at a time. Used on the event loop only. */
  private boolean restoring;

  /**
   * @param spool directory that holds an uploaded archive until it is restored
   */
  SnapshotEndpoints(AgentParts agent, Path spool) {
    this.spool = spool;
    catalog = agent.catalog();
    servers = agent.servers();
  }

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/snapshot", Route.Scope.CLUSTER)
        .get("", Permission.MANAGEMENT, this::save, "A snapshot of the cluster's state.")
        .in(Route.Scope.CLUSTER_BY_COMMANDS)
        .put("", Permission.MANAGEMENT, this::restore, "Restores an uploaded snapshot.");
  }

  /** Sends an archive that is as current as other reads, at the speed of the client. */
  private void save(HttpExchange exchange) {
    if (exchange.query().has("stale") || catalog.isCurrent(ReadConsistency.LEASE)) {
      savePublished(exchange);
    } else {
      exchange.after(catalog.current(ReadConsistency.LEASE), _ -> savePublished(exchange));
    }
  }

  private void savePublished(HttpExchange exchange) {
    PublishedState published = catalog.published();
    if (!published.knownLeader() && !exchange.query().has("stale")) {
      throw HttpProblem.noLeader();
    }
    if (saves.incrementAndGet() > HttpLimits.SAVES) {
      saves.decrementAndGet();
      throw new HttpProblem(
          429,
          "save refused: "
              + HttpLimits.SAVES
              + " other snapshots are already being saved; retry later");
    }
    Response response = exchange.response();
    exchange.audit(200);
    response.begin();
    response.putHeader(HttpHeaders.CONTENT_TYPE, TYPE);
    response.putHeader(HttpHeaders.DATE, HttpDate.now());
    ResponseWriter.describeAll(response, published, catalog.lastContactMillis());
    ResponseStream out = new ResponseStream(exchange);
    Threads.startVirtual("snapshot-save", () -> send(published, out));
  }

  private void send(PublishedState published, ResponseStream out) {
    try {
      OutputStream chunks = new BufferedOutputStream(out, CHUNK_BYTES);
      ArchiveWriter.write(
          published.snapshot(), published.term(), servers.voters(), servers.cluster(), chunks);
      chunks.flush();
      out.close();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "snapshot not sent: " + e.getMessage());
      out.abort();
    } catch (RuntimeException bug) {
      LOG.log(
          System.Logger.Level.ERROR,
          "a snapshot download has failed because of an internal error",
          bug);
      out.abort();
    } finally {
      saves.decrementAndGet();
    }
  }

  /** Receives an archive, and answers once its state is in effect. */
  private void restore(HttpExchange exchange) {
    if (exchange.query().has("stale")) {
      throw new HttpProblem(500, "stale not allowed for restore");
    }
    if (exchange.query().has("step")) {
      exchange.body(HttpLimits.BODY, content -> step(exchange, content));
      return;
    }
    if (restoring) {
      RequestBodies.refuseEarly(exchange, ResponseContent.text(429, BUSY));
      return;
    }
    Upload upload = Upload.begin(exchange, PendingRestore.MAX_BYTES);
    if (upload != null) {
      RestoreTarget target = target(exchange);
      start(exchange, () -> receive(upload, target), upload::refuse);
    }
  }

  /** Restores an archive that is stored on this server. */
  void restore(HttpExchange exchange, Path archive) {
    if (restoring) {
      throw new HttpProblem(429, BUSY);
    }
    RestoreTarget target = target(exchange);
    start(
        exchange,
        () -> run(target, () -> Files.newInputStream(archive)),
        problem -> exchange.answer(problem.content()));
  }

  private RestoreTarget target(HttpExchange exchange) {
    return new LocalRestoreTarget(catalog, exchange.secret(), exchange.origin(), servers.cluster());
  }

  private long receive(Upload upload, RestoreTarget target) {
    try (SpoolFile file = new SpoolFile(spool)) {
      // The Raft log is on the same disk.
      upload.transferTo(file.output(Files.getFileStore(spool).getUsableSpace() / 2));
      return run(target, file);
    } catch (EOFException e) {
      throw HttpProblem.bad("restore cancelled: " + e.getMessage());
    } catch (IOException e) {
      throw new HttpProblem(
          507,
          "restore refused: the snapshot cannot be stored in %s (%s); free up disk space there"
              .formatted(spool, FileFailure.why(e)));
    }
  }

  private static long run(RestoreTarget target, SnapshotRestore.Source archive) {
    try {
      return SnapshotRestore.run(target, archive);
    } catch (ArchiveCorruption e) {
      throw new HttpProblem(500, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new HttpProblem(500, "failed to read snapshot file: " + FileFailure.why(e));
    }
  }

  private void start(HttpExchange exchange, Supplier<Long> restore, Consumer<HttpProblem> refuse) {
    restoring = true;
    var _ =
        CompletableFuture.supplyAsync(restore, Threads.perTask("snapshot-restore"))
            .whenComplete(SnapshotEndpoints::log)
            .whenComplete((_, failure) ->
                exchange.onLoop(() -> {
                  restoring = false;
                  exchange.guarded(() -> answer(exchange, failure, refuse));
                }));
  }

  private static void answer(
      HttpExchange exchange, @Nullable Throwable failure, Consumer<HttpProblem> refuse) {
    if (failure == null) {
      exchange.answer(ResponseContent.EMPTY);
      return;
    }
    RuntimeException why = HttpProblem.of(failure);
    if (!(why instanceof HttpProblem problem)) {
      throw why;
    }
    refuse.accept(problem);
  }

  private static void log(@Nullable Long index, @Nullable Throwable failure) {
    if (failure == null) {
      LOG.log(System.Logger.Level.INFO, "snapshot restored index=" + index);
    } else {
      LOG.log(
          System.Logger.Level.WARNING,
          "the restore of a snapshot has failed: " + Failures.reason(failure));
    }
  }

  /** Takes one step of a {@link RemoteRestoreTarget}. */
  private void step(HttpExchange exchange, byte[] content) {
    RestoreTarget target = target(exchange);
    Query query = exchange.query();
    String id = query.text("restore");
    long part = query.unsignedOfWrite("part").orElse(0);
    String digest = query.text("digest");
    String from = query.text("cluster");
    Executor thread = Threads.virtual("snapshot-restore");
    CompletableFuture<?> done =
        switch (query.text("step")) {
          case "begin" -> CompletableFuture.runAsync(() -> target.begin(id), thread);
          case "part" -> CompletableFuture.runAsync(() -> target.part(id, part, content), thread);
          case "cancel" -> CompletableFuture.runAsync(() -> target.cancel(id), thread);
          case "end" ->
              CompletableFuture.supplyAsync(() -> target.end(id, part, digest, from), thread)
                  .whenComplete(SnapshotEndpoints::log);
          default ->
              throw HttpProblem.bad(
                  "the parameter \"step\" must be \"begin\", \"part\", \"end\" or \"cancel\"");
        };
    exchange.answerAfter(done);
  }
}
