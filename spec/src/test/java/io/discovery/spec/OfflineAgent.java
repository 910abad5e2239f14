package io.discovery.spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command {@code puppet agent} on a node that has a cached catalog and no server. */
record OfflineAgent(PuppetVersion version, Path home) {
  static final String CERTNAME = "web1.example.lan";

  /** Compiles a manifest as a server with these settings does, and caches the catalog. */
  void cache(String manifest, String... serverSettings) {
    List<String> arguments = settings();
    arguments.add("--basemodulepath=" + SpecPaths.modulePath());
    arguments.addAll(List.of(serverSettings));
    Ruby.script(version, home, "cached_catalog.rb", arguments.toArray(String[]::new))
        .reading(manifest)
        .run()
        .expectSuccess();
  }

  /** Runs the agent once, as cron does, and returns its output. */
  String run(String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("agent", "--onetime", "--no-daemonize", "--logdest=console"));
    arguments.addAll(settings());
    arguments.addAll(List.of("--server=localhost", "--serverport=" + FakeAgent.closedPort()));
    arguments.addAll(List.of(options));
    return Ruby.command(version, home, "puppet", arguments.toArray(String[]::new)).run().output();
  }

  /** Applies a manifest with the agent's directories, as an operator does. */
  void apply(String manifest) {
    List<String> arguments = new ArrayList<>(List.of("apply", "-e", manifest));
    arguments.addAll(settings());
    Ruby.command(version, home, "puppet", arguments.toArray(String[]::new)).run().expectSuccess();
  }

  /** The facts come from a file, because Facter is slow and probes the network. */
  List<String> settings() {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "--certname=" + CERTNAME,
                "--certificate_revocation=false",
                "--facts_terminus=json"));
    for (String name : List.of("conf", "code", "var", "public", "log", "run", "ssl")) {
      settings.add("--" + name + "dir=" + home.resolve(name + "dir"));
    }
    return settings;
  }
}
