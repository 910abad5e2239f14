package io.discovery.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The paths of the modules and of the unpacked Puppet versions, which are fetched if missing. */
final class SpecPaths {
  /** Enough for a slow mirror; usually it takes a few seconds. */
  private static final long FETCH_MINUTES = 10;

  private static final Path SPEC = Path.of("").toAbsolutePath();
  static final Path MODULE = SPEC.resolveSibling("puppet-module");
  static final Path HIERA = SPEC.resolveSibling("hiera-backend");
  static final Path FACTS = SPEC.resolveSibling("facter-plugin");
  static final Path EXAMPLES = SPEC.resolveSibling("examples").resolve("puppet");
  static final Path TARGET = SPEC.resolve("target");

  /** The library that keeps Facter from asking the metadata address of a cloud. */
  static final Path FACTER_CONFIGURATION = SPEC.resolve("facter/test_configuration.rb");

  /** The library that makes Puppet load its plugins faster. */
  static final Path LOADED_FEATURES = resourcePath("loaded_features.rb");

  /** Failed downloads by suite. They are not repeated, because every test would wait for them. */
  private static final Map<String, IllegalStateException> FAILED = new HashMap<>();

  private SpecPaths() {}

  /** Returns the unpacked packages of a suite, and fetches them if they are missing. */
  static synchronized Path puppetTree(String suite) {
    Path tree = cache().resolve("discovery/puppet").resolve(suite);
    if (!Files.exists(tree.resolve(".recipe"))) {
      IllegalStateException failed = FAILED.get(suite);
      if (failed != null) {
        throw failed;
      }
      fetch(suite);
    }
    return tree;
  }

  private static Path cache() {
    String configured = System.getenv("XDG_CACHE_HOME");
    return configured == null || configured.isEmpty()
        ? Path.of(System.getenv("HOME"), ".cache")
        : Path.of(configured);
  }

  private static void fetch(String suite) {
    try {
      Process fetching =
          new ProcessBuilder(SPEC.resolve("bin/fetch-puppet").toString(), suite)
              .redirectErrorStream(true)
              .redirectOutput(TARGET.resolve("fetch-puppet.log").toFile())
              .start();
      if (!fetching.waitFor(FETCH_MINUTES, TimeUnit.MINUTES)) {
        fetching.destroy();
        throw missing(suite, "it took longer than " + FETCH_MINUTES + " minutes");
      }
      if (fetching.exitValue() != 0) {
        throw missing(suite, Files.readString(TARGET.resolve("fetch-puppet.log")).strip());
      }
    } catch (IOException e) {
      throw missing(suite, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw missing(suite, "interrupted");
    }
  }

  private static IllegalStateException missing(String suite, String why) {
    IllegalStateException failed =
        new IllegalStateException(
            "Debian %s's Puppet is not unpacked, and fetching it failed (%s). With network, run:"
                    .formatted(suite, why)
                + " spec/bin/fetch-puppet "
                + suite);
    FAILED.put(suite, failed);
    return failed;
  }

  /** Returns a module path with links to the modules under their Puppet names. */
  static Path modulePath() {
    Path modules = TARGET.resolve("modules");
    try {
      Files.createDirectories(modules);
      link(modules.resolve("discovery"), MODULE);
      link(modules.resolve("discovery_hiera"), HIERA);
      return modules;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates a link, and replaces one to another checkout, from which this one was copied. */
  static void link(Path name, Path module) throws IOException {
    if (Files.isSymbolicLink(name) && Files.readSymbolicLink(name).equals(module)) {
      return;
    }
    Files.deleteIfExists(name);
    Files.createSymbolicLink(name, module);
  }

  /** Returns a directory of this name that stays between runs. */
  static Path home(String name) {
    try {
      return Files.createDirectories(TARGET.resolve("home").resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the files below a directory with a suffix, in order. */
  static List<Path> files(Path directory, String suffix) {
    try (Stream<Path> walk = Files.walk(directory)) {
      return walk.filter(path -> path.toString().endsWith(suffix)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the text of a resource of this package. */
  static String resource(String name) {
    return read(resourcePath(name));
  }

  /** Returns the path of a resource of this package. */
  static Path resourcePath(String name) {
    return SPEC.resolve("src/test/resources/io/discovery/spec").resolve(name);
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
