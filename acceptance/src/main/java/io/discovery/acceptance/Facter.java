package io.discovery.acceptance;

import java.nio.file.Path;
import java.util.Map;

/** The configuration that keeps Facter from asking the metadata address of a cloud. */
public final class Facter {
  private static final Path DIRECTORY = Path.of("../spec/facter").toAbsolutePath().normalize();

  /** The variables with which Puppet and Facter of this machine read it. */
  static final Map<String, String> ENVIRONMENT =
      Map.of("RUBYLIB", DIRECTORY.toString(), "RUBYOPT", "-rtest_configuration");

  private Facter() {}

  /** Returns the text of {@code facter.conf}. */
  public static String configuration() {
    return TextFiles.read(DIRECTORY.resolve("facter.conf"));
  }
}
