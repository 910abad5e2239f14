package io.discovery.acceptance.secrets;

import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The root helper of templates, with its socket as descriptor 3, as systemd starts it. */
final class TemplateHelper implements AutoCloseable {
  private final Path home;
  private final Process process;

  /**
   * @param home a directory that only root can write, with all directories above it
   */
  TemplateHelper(Path home) throws IOException {
    this.home = home;
    ProcessBuilder builder =
        new ProcessBuilder(
            "ruby",
            "-rsocket",
            "-e",
            "socket = UNIXServer.new(ARGV.shift); exec('ruby', *ARGV, 3 => socket)",
            home.resolve("socket").toString(),
            "../agent/features/templates/src/main/helper/apply-templates",
            Files.createDirectory(declarations()).toString());
    Map<String, String> environment = builder.environment();
    environment.put("DISCOVERY_COMMAND", Distribution.BUILT.launcher().toString());
    environment.put("DISCOVERY_RENDERED_DIR", Files.createDirectory(home.resolve("rendered")) + "");
    environment.put(
        "DISCOVERY_TEMPLATE_STATE_DIR", Files.createDirectory(home.resolve("state")) + "");
    process =
        builder.redirectErrorStream(true).redirectOutput(home.resolve("log").toFile()).start();
  }

  /** The configuration directory that it reads. It ends if it is woken without a template. */
  Path declarations() {
    return home.resolve("conf.d");
  }

  /** The agent's key {@code template_helper}. */
  Map<String, String> settings() {
    return Map.of(
        "rendered_dir", home.resolve("rendered").toString(),
        "state_dir", home.resolve("state").toString(),
        "socket", home.resolve("socket").toString());
  }

  String logged() throws IOException {
    return Files.readString(home.resolve("log"));
  }

  @Override
  public void close() {
    process.destroy();
    var _ = process.onExit().join();
  }
}
