package io.discovery.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code packaging/version}. */
class ProjectVersionTest {
  @TempDir private Path home;

  @Test
  void allFilesHaveTheVersionOfTheRootPom() {
    new Shell(home).run("\"$1/packaging/version\" --check", Published.PROJECT);
  }

  @Test
  void oneCommandRaisesTheVersionAndKeepsTheHistory() {
    Shell shell = new Shell(home);
    shell.run(
        """
        cd "$1"
        find * -name target -prune -o -type f -print |
          grep -E '^packaging/|(pom.xml|[.]md|metadata.json|Puppetfile|/Version.java)$' |
          tar -cT - | tar -xC ~
        cd
        packaging/version 90.0.0
        packaging/version --check v90.0.0
        packaging/version 90.1.0-SNAPSHOT
        cmp docs/operate/upgrade.md "$1/docs/operate/upgrade.md"
        grep -q 90.1.0 agent/agent/src/main/java/io/discovery/agent/Version.java
        """,
        Published.PROJECT);
    assertEquals("", shell.run("grep -rL --include=pom.xml --include=metadata.json -F 90.1.0 ."));
    assertEquals("## 90.1.0, not released\n## 90.0.0", shell.run("grep -m 2 '^## ' CHANGELOG.md"));
    assertTrue(shell.refuse("packaging/version 90.0.0").contains("is not above"));
    assertTrue(shell.refuse("packaging/version 90.1.0-rc1").contains("--version X.Y.Z~rc1"));
    assertTrue(shell.refuse("packaging/version --check v90.1.0").contains("is no release"));
    shell.run("sed -i s/90.1.0/90.0.0/ hiera-backend/metadata.json");
    assertTrue(shell.refuse("packaging/version --check").contains("hiera-backend/metadata.json"));
    shell.run("packaging/version 90.0.1 && packaging/version --check v90.0.1");
    assertEquals("## 90.0.1\n## 90.0.0", shell.run("grep -m 2 '^## ' CHANGELOG.md"));
  }
}
