package io.discovery.acceptance.setup;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A container of a minimal Debian without package lists. Its ordinary user has sudo and umask 002,
 * and a clone of the project in {@code ~/src/discovery}. It shares this machine's network, and gets
 * its proxies, its additional certificate authorities and its settings of Maven.
 */
final class BareDebian implements AutoCloseable {
  private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(20);

  /** Copies the working tree, with changes that are not committed. */
  private static final String COPY =
      """
      mkdir "$0"
      git ls-files -zco --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -xC "$0"
      acceptance/src/test/resources/setup/pin-maven "$(mvn -B -v | sed -n 's/^Maven home: //p')" "$0"
      """;

  private static final String START =
      """
      . agent/dist/src/main/sh/prerequisites.bash
      . acceptance/src/main/sh/engine.bash
      base_image "$SUITE" "$(debian_mirror "$SUITE")"
      git -C "$CLONE" init -q
      git -C "$CLONE" add .
      git -C "$CLONE" -c user.name=test -c user.email=test@example.test commit -qm Copy
      docker run -d --init --network host --name "$NAME" --label "io.discovery.acceptance=$RUN" \\
          -e http_proxy -e https_proxy -e no_proxy -e DISCOVERY_JDK_MIRROR "discovery-base:$SUITE" sleep infinity
      docker exec -i "$NAME" sh -e <<'END'
      apt-get update -qq
      apt-get install -y -qq --no-install-recommends sudo </dev/null
      rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
      useradd -m -s /bin/bash dev
      printf '%s\\n' 'Defaults env_keep += "http_proxy https_proxy"' 'Defaults !fqdn' \\
          'dev ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/dev
      mkdir -p /usr/local/share
      END
      authorities=/usr/local/share/ca-certificates
      [ ! -d $authorities ] || docker cp $authorities "$NAME:/usr/local/share"
      as_user() { docker exec -i -u dev "$NAME" sh -ec "umask 002; cd; $1"; }
      [ ! -e ~/.m2/settings.xml ] || as_user 'mkdir .m2; cat >.m2/settings.xml' <~/.m2/settings.xml
      tar -cC "$CLONE" --mode=g+w . | as_user 'chmod 775 .; mkdir -p src/discovery .cache; tar -xC src/discovery'
      rm -rf "$CLONE"
      """;

  private final String name;

  /** Starts a container whose clone is pinned to the JDK of the mirror. */
  BareDebian(String suite, JdkMirror mirror) throws IOException {
    Path directory = Distribution.directory("bare-" + suite);
    Path clone = directory.resolve("clone");
    name = "discovery-" + directory.getFileName();
    bash(COPY, clone.toString()).check();
    mirror.pin(clone, Runtime.version().feature());
    bash(START, "start")
        .with("SUITE", suite)
        .with("NAME", name)
        .with("CLONE", clone.toString())
        .with("RUN", System.getProperty("acceptance.run", "by-hand"))
        .with("DISCOVERY_JDK_MIRROR", mirror.url())
        .check();
  }

  private static Command bash(String script, String argument) {
    return Command.of("bash", "-euo", "pipefail", "-c", script, argument)
        .in(ScriptedHost.PROJECT)
        .within(SETUP_TIMEOUT);
  }

  /** Runs a command line as the user, in the clone. */
  Finished run(String line) {
    String script = "umask 002; cd ~/src/discovery; " + line;
    return Command.of("docker", "exec", "-u", "dev", name, "bash", "-c", script).run();
  }

  /** Starts a command line on a terminal, and answers its first question with yes. */
  void start(String line) {
    run("{ echo y | script -qefc '%s' /dev/null; echo \"status $?\"; } >~/terminal 2>&1 &"
            .formatted(line))
        .requireSuccess();
  }

  /** Returns what the terminal has shown; after the end of the command, also "status N". */
  String terminal() {
    return run("cat ~/terminal").requireSuccess().out().replace("\r\n", "\n");
  }

  @Override
  public void close() {
    Command.of("docker", "rm", "-f", name).check();
  }
}
