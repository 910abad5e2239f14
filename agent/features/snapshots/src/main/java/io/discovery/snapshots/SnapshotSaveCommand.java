package io.discovery.snapshots;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Progress;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.snapshots.archive.Archive;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code snapshot save}: writes and verifies a temporary file beside the target and then renames
 * it, so that the target is always complete.
 */
@Command(
    name = "save",
    description = {
      "Saves the cluster's data as a snapshot file and verifies it.",
      "The file is readable only by its owner."
    })
final class SnapshotSaveCommand extends ApiVerb {

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE",
      hideParamSyntax = true,
      description = "File to write.")
  private List<String> arguments = new ArrayList<>();

  @Override
  protected void run() {
    Path file = SnapshotCommand.file(arguments).toAbsolutePath();
    boolean stream = Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    long index;
    try {
      index = stream ? send(client(), file) : save(client(), file);
    } catch (IOException e) {
      throw new ApiException(
          "Error writing unverified snapshot file: "
              + FileFailure.why(e)
              + "; "
              + file
              + " was not written");
    }

    // Standard output may be the pipe into which the snapshot was written.
    PrintWriter messages = stream ? err() : out();
    messages.println("Saved and verified snapshot to index " + index);
  }

  /**
   * Writes into a pipe or a device such as {@code /dev/stdout}, which cannot be replaced by a file.
   */
  private long send(ApiClient client, Path pipe) throws IOException {
    Path unverified = Files.createTempFile("discovery.", ".unverified");
    try {
      long index = fetch(client, unverified);
      verify(unverified, pipe);
      try (OutputStream out = Files.newOutputStream(pipe, StandardOpenOption.WRITE)) {
        Files.copy(unverified, out);
      }
      return index;
    } finally {
      Files.deleteIfExists(unverified);
    }
  }

  private long save(ApiClient client, Path named) throws IOException {
    // A symbolic link is kept; its target is replaced.
    Path file = Files.exists(named) ? named.toRealPath() : named;
    Path parent = file.getParent();
    if (parent == null || Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; specify a file");
    }
    // The JDK creates temporary files that only their owner can read.
    Path unverified = Files.createTempFile(parent, file.getFileName() + ".", ".unverified");
    try {
      long index = fetch(client, unverified);
      verify(unverified, file);
      Files.move(unverified, file, StandardCopyOption.ATOMIC_MOVE);
      PrivateFile.syncDirectory(parent);
      return index;
    } finally {
      Files.deleteIfExists(unverified);
    }
  }

  private long fetch(ApiClient client, Path to) throws IOException {
    try (FileChannel file = FileChannel.open(to, StandardOpenOption.WRITE);
        OutputStream out = Channels.newOutputStream(file);
        Progress progress = Progress.on(err())) {
      long index = client.download("/v1/snapshot", out, progress);
      file.force(true);
      return index;
    } catch (ApiException e) {
      throw new ApiException("Error saving snapshot: " + e.getMessage());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void verify(Path file, Path target) throws IOException {
    try (Progress progress = Progress.on(err());
        InputStream in =
            progress.counting("Verifying", Files.size(file), Files.newInputStream(file))) {
      Archive _ = ArchiveReader.read(in, ArchiveReader.State.IGNORED);
    } catch (ArchiveCorruption e) {
      throw new ApiException(
          "Error verifying snapshot file: "
              + e.reason()
              + "; "
              + target
              + " was not written; save the snapshot again");
    }
  }
}
