package io.discovery.acceptance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs this machine's real {@code puppet apply} with this project's modules and private settings.
 */
public final class Puppet {
  /** A run needs ten seconds of CPU time, and may get a small share of a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  /** The status of {@code --detailed-exitcodes} for a run with changes and no failures. */
  private static final int CHANGED = 2;

  private final Path directory;
  private final Path modules;

  /** Keeps all files of Puppet under the directory. */
  public Puppet(Path directory) {
    this.directory = directory;
    this.modules = directory.resolve("modules");
    Path module = Path.of("../puppet-module").toAbsolutePath().normalize();
    TextFiles.directory(modules);
    link("discovery", module);
    link("discovery_hiera", module.resolveSibling("hiera-backend"));
  }

  private void link(String name, Path module) {
    Unchecked.run(() -> Files.createSymbolicLink(modules.resolve(name), module));
  }

  /**
   * Applies a manifest as the node {@code puppetmaster} with a fixed host name.
   *
   * @return whether anything was changed
   */
  public boolean apply(String manifest) {
    Command.Finished run = run(manifest);
    if (run.status() != 0 && run.status() != CHANGED) {
      throw new AssertionError("puppet apply ended with " + run.status() + ": " + run.output());
    }
    return run.status() == CHANGED;
  }

  /** Like {@link #apply}, with further options; the status is that of the detailed exit codes. */
  public Command.Finished run(String manifest, String... options) {
    List<String> line = new ArrayList<>(List.of("puppet", "apply", "--detailed-exitcodes"));
    line.add("--certname=puppetmaster");
    line.add("--confdir=" + directory.resolve("conf"));
    line.add("--vardir=" + directory.resolve("var"));
    line.add("--publicdir=" + directory.resolve("var/public"));
    line.add("--modulepath=" + modules);
    line.addAll(List.of(options));
    line.addAll(List.of("--execute", manifest));
    return Command.of(line.toArray(String[]::new))
        .with("FACTER_fqdn", "puppetmaster.example.lan")
        .with("LC_ALL", "C.UTF-8")
        .within(TIMEOUT)
        .run();
  }
}
