package io.discovery.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The data directories that released versions have written. */
final class ReleasedData {
  private ReleasedData() {}

  /** Unpacks the archive of that name into a new directory. */
  static Path unpack(String name) {
    Path directory = Distribution.directory("released-" + name);
    String archive = resource(name + ".tar.gz").toString();
    Command.of("tar", "-C", directory.toString(), "-xzf", archive).check();
    return directory;
  }

  static Path resource(String name) {
    return Path.of("src/test/resources/released", name).toAbsolutePath();
  }

  /** Adapts an unpacked file to the test. */
  static void replace(Path file, String text, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  /** Waits for the answer of an agent that has just started. */
  static Json read(Http http, String path) {
    return Eventually.await(path, () -> http.json(path), _ -> true);
  }
}
