package io.discovery.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code packaging/source-url}. */
class SourceUrlTest {
  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({
    "https://ci:s3cr3t@git.example.test/o/d.git, https://git.example.test/o/d",
    "git@git.example.test:o/d.git, https://git.example.test/o/d",
    "ssh://git@git.example.test:2222/o/d, https://git.example.test/o/d",
    "ssh://git@ssh.github.com:443/o/d.git, https://github.com/o/d",
    "short:o/d, https://git.example.test/o/d",
    "git@alias:o/d.git, https://git.example.test/o/d",
    "git@unknown:o/d.git, ''",
    "/srv/git/d.git, ''"
  })
  void theRemoteGivesItsRealAddressOrNone(String remote, String address) {
    // ssh finds its configuration by the user, not by HOME.
    String script =
        """
        mkdir bin
        printf 'Host alias\\nHostName git.example.test\\n' >ssh.conf
        printf '#!/bin/sh\\nexec %s -F ~/ssh.conf "$@"\\n' "$(command -v ssh)" >bin/ssh
        chmod +x bin/ssh
        git init -q
        git config url.https://git.example.test/.insteadOf short:
        git remote add origin "$2"
        PATH=$PWD/bin:$PATH GIT_DIR=$PWD/.git "$1/packaging/source-url"
        """;
    assertEquals(address, new Shell(home).run(script, Published.PROJECT, remote));
  }
}
