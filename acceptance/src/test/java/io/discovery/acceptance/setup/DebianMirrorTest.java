package io.discovery.acceptance.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests find Debian 11 after it has left the mirrors. Directories stand in for the hosts. */
class DebianMirrorTest {
  private static final String SCRIPT =
      """
      for host in $1; do install -D /etc/os-release "$0/$host/dists/bullseye/Release"; done
      export DISCOVERY_DEBIAN_MIRROR="file://$0//deb.test" DISCOVERY_DEBIAN_ARCHIVE="${2:+file://$0/$2}"
      . ../spec/bin/debian-suite.bash
      basename "$(mirror bullseye || echo none)"
      """;

  @ParameterizedTest
  @CsvSource({
    "deb.test archive.test, '', deb.test",
    "archive.test, '', archive.test",
    "archive.test own, own, own",
    "other, '', none"
  })
  void theArchiveIsUsedIfTheMirrorLacksTheSuite(
      String hosts, String named, String chosen, @TempDir Path root) {
    Command find = Command.of("bash", "-c", SCRIPT, root.toString(), hosts, named);
    assertEquals(chosen, find.text().strip());
  }
}
