package io.discovery.snapshots;

import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Progress;
import io.discovery.command.Response;
import io.discovery.snapshots.archive.ArchiveCorruption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code snapshot restore}. */
@Command(
    name = "restore",
    description = {
      "Replaces the cluster's data with the data in a snapshot. Everything written after the"
          + " snapshot was saved is lost.",
      "The snapshot is a local file, or a name that \"discovery snapshot list\" shows.",
      "A damaged snapshot is refused and changes nothing."
    })
final class SnapshotRestoreCommand extends ApiVerb {
  /** Every server writes all of the data to its log before the response. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(10);

  private static final String WAITING = "Waiting for the servers to restore the snapshot";

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE|NAME",
      hideParamSyntax = true,
      description = "Snapshot to restore.")
  private List<String> arguments = new ArrayList<>();

  @Override
  protected void run() {
    Path file = SnapshotCommand.file(arguments);
    ApiClient client = client().withReadTimeout(READ_TIMEOUT);
    try (Progress progress = Progress.on(err())) {
      if (file.getNameCount() == 1 && !file.isAbsolute() && Files.notExists(file)) {
        progress.show(WAITING);
        restore(client, file.toString());
      } else {
        restore(client, file, progress);
      }
    }
    println("Restored snapshot");
  }

  /** Restores an automatic snapshot of a server. */
  private static void restore(ApiClient client, String name) {
    Response answer = client.send("PUT", "/v1/snapshot/restore/" + PercentEncoding.encode(name));
    if (answer.status() == 404) {
      throw new ApiException(
          "Error restoring snapshot: there is no file %s here, and %s"
              .formatted(name, answer.text().strip()));
    }
    if (answer.status() != 200) {
      throw new ApiException("Error restoring snapshot: " + answer.refusal());
    }
  }

  private static void restore(ApiClient client, Path file, Progress progress) {
    try {
      if (Files.isRegularFile(file)) {
        send(client, () -> Files.newInputStream(file), Files.size(file), progress);
        return;
      }
      // A pipe has no length, and can be read only once.
      try (InputStream in = Files.newInputStream(file);
          SpoolFile copy = new SpoolFile(Path.of(System.getProperty("java.io.tmpdir")))) {
        long size = progress.counting("Reading", 0, in).transferTo(copy.output(Long.MAX_VALUE));
        send(client, copy, size, progress);
      }
    } catch (ArchiveCorruption | ApiException e) {
      throw new ApiException(
          "Error restoring snapshot: " + e.getMessage() + " (file " + file + ")");
    } catch (IOException e) {
      throw SnapshotInspectCommand.cannotOpen(file, e);
    }
  }

  private static void send(
      ApiClient client, SnapshotRestore.Source archive, long size, Progress progress)
      throws IOException {
    if (client.namesDatacenter() && size > HttpLimits.BODY) {
      RemoteRestoreTarget steps = new RemoteRestoreTarget(client);
      var _ =
          SnapshotRestore.run(steps, () -> progress.counting("Restoring", size, archive.open()));
      return;
    }
    try (InputStream in = progress.counting("Sending", size, archive.open())) {
      client.upload("/v1/snapshot", in, size, () -> progress.show(WAITING));
    }
  }
}
