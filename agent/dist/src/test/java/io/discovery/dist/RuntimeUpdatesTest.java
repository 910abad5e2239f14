package io.discovery.dist;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Java runtime without security updates is noticed, and is not released by accident. */
class RuntimeUpdatesTest {
  /** Answers as Adoptium's API with the pinned values, after an edit by sed. */
  private static final String CHECK_PIN =
      """
      . src/main/sh/temurin.bash
      asset='{"release_name": "jdk-%s", "binary": {"architecture": "%s", "package": {"checksum": "%s"}}}'
      mkdir -p "$0/v3/assets/latest/$JDK"
      printf "[$asset, $asset, $asset]" 25+1 riscv64 0 "$TEMURIN_VERSION" x64 "$TEMURIN_SHA256_X64" \\
        "$TEMURIN_VERSION" aarch64 "$TEMURIN_SHA256_AARCH64" | sed "$1" >"$0/v3/assets/latest/$JDK/hotspot"
      ../../.ci/check-jdk-pin "file://$0"
      """;

  @TempDir private Path home;

  private String distribution(String java) throws Exception {
    Path runtime = Files.createDirectories(home.resolve("runtime"));
    Files.writeString(runtime.resolve("release"), "JAVA_VERSION=\"" + java + "\"\n");
    return home.toString();
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "25, 1", "25.0.4.1, 1", "25.0.5, 1", "25.0.99, 0", "25.0.100.1, 0"})
  void aRuntimeBeforeThePinnedOneIsReported(String java, int status) throws Exception {
    Command check = Command.run("../../packaging/check-runtime", distribution(java));
    assertEquals(status, check.status(), check.out());
    assertEquals(status == 1, check.out().contains("lacks the security updates"), check.out());
  }

  @Test
  void aReleaseOfSuchARuntimeNeedsAnOption() throws Exception {
    Path out = home.resolve("release");
    Command release =
        Command.run("../../packaging/release", out.toString(), "apt", "1", distribution("25.0.4"));
    assertEquals(1, release.status());
    assertContains(release.out(), "add --allow-old-jdk");
    assertFalse(Files.exists(out));
  }

  @Test
  void aPackageOfSuchARuntimeNeedsThatOption() throws Exception {
    String script =
        """
        cd ../..
        fail() { echo "$*"; exit 1; }
        . packaging/package.bash
        DISTRIBUTION=$0 published=$0/published version=1
        package
        """;
    Command refused = Command.run("bash", "-ec", script, distribution("25.0.4"));
    assertEquals(1, refused.status());
    assertContains(refused.out(), "Nothing was packaged", "add --allow-old-jdk");
    assertFalse(Files.exists(home.resolve("published")));
  }

  @Test
  void noProcessUsesTheNativeBase64Decoder() throws Exception {
    Path options = Path.of("src/main/options/common.options");
    assertTrue(Files.readAllLines(options).contains("-XX:-UseBASE64Intrinsics"));
  }

  @Tag("tools")
  @ParameterizedTest
  @CsvSource({
    "'', 0, ''",
    "s/jdk-25[^\"]*/jdk-25.0.99+1/g, 1, readonly TEMURIN_VERSION=25.0.99+1",
    "s/[0-9a-f]\\{64\\}/123/, 1, readonly TEMURIN_SHA256_X64=123",
    "s/aarch64/arm/, 2, is unknown",
    "s/.*/<html>/, 2, is unknown",
    "d, 2, is unknown",
  })
  void thePinMustBeTheNewestRelease(String edit, int status, String message) throws Exception {
    Command check = Command.run("bash", "-c", CHECK_PIN, home.toString(), edit);
    assertEquals(status, check.status(), check.out());
    assertContains(check.out(), message);
  }
}
