package io.discovery.snapshots;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpDate;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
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
import io.discovery.os.Failures;
import io.discovery.raft.ReadConsistency;
import io.discovery.runtime.Threads;
import io.discovery.snapshots.archive.ArchiveWriter;
import io.vertx.core.http.HttpHeaders;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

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
  private final AtomicInteger saves = new AtomicInteger();

  /** Whether a restore is in progress; there is one at a time. Used on the event loop only. */
  private boolean restoring;

  SnapshotEndpoints(AgentParts agent) {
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
          429, "save refused: " + HttpLimits.SAVES + " snapshots are being saved; retry later");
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
      LOG.log(System.Logger.Level.ERROR, "snapshot not created", bug);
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
    if (restoring) {
      RequestBodies.refuseEarly(exchange, ResponseContent.text(429, BUSY));
      return;
    }
    restoring = true;
    Upload.begin(
        exchange,
        HttpLimits.ARCHIVE,
        archive -> restore(exchange, archive),
        () -> restoring = false);
  }

  /** Restores an archive that is stored on this server. */
  void restore(HttpExchange exchange, Path archive) {
    if (restoring) {
      throw new HttpProblem(429, BUSY);
    }
    restoring = true;
    restore(exchange, () -> Files.newInputStream(archive));
  }

  private void restore(HttpExchange exchange, SnapshotRestore.Source archive) {
    String token = exchange.secret();
    CompletableFuture<Long> restored =
        CompletableFuture.supplyAsync(
            () -> SnapshotRestore.run(catalog, token, archive, servers.cluster()),
            Threads.virtual("snapshot-restore"));
    CompletionStage<Long> logged =
        restored.whenComplete(
            (index, failure) -> {
              exchange.onLoop(() -> restoring = false);
              if (failure == null) {
                LOG.log(System.Logger.Level.INFO, "snapshot restored index=" + index);
              } else {
                LOG.log(
                    System.Logger.Level.WARNING,
                    "snapshot not restored: " + Failures.reason(failure));
              }
            });
    exchange.answerAfter(logged);
  }
}
