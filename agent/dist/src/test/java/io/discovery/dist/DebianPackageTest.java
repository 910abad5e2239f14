package io.discovery.dist;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package, built from a minimal distribution. */
@Tag("tools")
class DebianPackageTest {
  private static final Path BUILD = Path.of("src/main/deb/build").toAbsolutePath();
  private static final Path HOSTS = Path.of("../../packaging/hosts").toAbsolutePath();
  private static final Pattern ENTRY =
      Pattern.compile("(\\S{10}) (\\S+) +\\d+ (\\S+ \\S+) \\.(/\\S*)( -> (\\S+))?");
  private static final List<String> UNITS =
      List.of(
          "-puppet.path",
          "-puppet.service",
          "-run-puppet.socket",
          "-run-puppet@.service",
          "-tls.path",
          "-tls.service",
          "-templates.socket",
          "-templates.service",
          ".service");
  @TempDir private Path dir;
  private Path distribution;

  private record Entry(String mode, String owner, String time, String target) {}

  @BeforeEach
  void distribution() throws IOException {
    distribution = dir.resolve("distribution");
    file("bin/discovery", "#!/bin/sh\n").toFile().setExecutable(true);
    file("lib/agent.aot", "cache");
    file("share/man/man1/discovery.1", "page");
    file("share/bash-completion/completions/discovery", "bash");
    file("share/zsh/site-functions/_discovery", "zsh");
    file("LICENSE", "licence");
    Path java = file("runtime/bin/java", "");
    // Any program that only needs the C library.
    Files.copy(Path.of("/bin/sh").toRealPath(), java, StandardCopyOption.REPLACE_EXISTING);
    java.toFile().setExecutable(true);
  }

  @Test
  void filesBelongToRootAndAreInTheDirectoriesOfDebian() throws Exception {
    Map<String, Entry> entries = entries(build("0.1.0-SNAPSHOT"));
    entries.forEach((path, entry) -> assertEquals("root/root", entry.owner, path));
    Map<String, String> modes = new TreeMap<>();
    entries.forEach((path, entry) -> modes.put(path, entry.mode));
    modes.keySet().removeIf(path -> path.matches("/|/(etc|usr)/|/usr/(bin|lib|libexec|share)/"));
    modes
        .keySet()
        .removeIf(path -> path.matches(".*/(firewalld|selinux|man|zsh|bash-completion)/(.*/)?"));
    assertEquals(expectedModes(), modes);
    assertEquals("../lib/discovery/bin/discovery", entry(entries, "/usr/bin/discovery").target);
  }

  private static Map<String, String> expectedModes() {
    Map<String, String> expected = new TreeMap<>();
    String closed = "drwxr-x---";
    String plain = "-rw-r--r--";
    String program = "-rwxr-xr-x";
    String directories =
        """
        /etc/default/ /usr/lib/discovery/ /usr/lib/discovery/bin/ /usr/lib/discovery/lib/
        /usr/libexec/discovery/templates/ /usr/libexec/discovery/
        /usr/lib/discovery/runtime/ /usr/lib/discovery/runtime/bin/ /usr/lib/systemd/
        /usr/lib/systemd/system/ /usr/share/discovery/ /usr/share/doc/ /usr/share/doc/discovery/
        """;
    Stream.of(directories.split("\\s+")).forEach(each -> expected.put(each, "drwxr-xr-x"));
    expected.put("/etc/default/discovery", plain);
    expected.put("/etc/discovery/", closed);
    expected.put("/etc/discovery/conf.d/", closed);
    expected.put("/etc/discovery/puppet.d/", closed);
    expected.put("/usr/bin/discovery", "lrwxrwxrwx");
    expected.put("/usr/lib/discovery/LICENSE", plain);
    expected.put("/usr/lib/discovery/bin/discovery", program);
    expected.put("/usr/lib/discovery/lib/agent.aot", "lrwxrwxrwx");
    expected.put("/usr/lib/discovery/lib/agent.aot.gz", plain);
    expected.put("/usr/lib/firewalld/services/discovery.xml", plain);
    expected.put("/usr/lib/firewalld/services/discovery-server.xml", plain);
    expected.put("/usr/share/selinux/packages/discovery.cil", plain);
    expected.put("/usr/libexec/discovery/announce-restart", program);
    expected.put("/usr/libexec/discovery/apply-templates", program);
    expected.put("/usr/libexec/discovery/install-template", program);
    Stream.of("command", "installation", "plans", "reloads", "target", "validations")
        .forEach(part -> expected.put("/usr/libexec/discovery/templates/" + part + ".rb", plain));
    expected.put("/usr/libexec/discovery/run-puppet", program);
    expected.put("/usr/libexec/discovery/puppet-state", program);
    expected.put("/usr/libexec/discovery/puppet_run.rb", plain);
    expected.put("/usr/libexec/discovery/puppet_state.rb", plain);
    expected.put("/usr/libexec/discovery/puppet-certificates", program);
    expected.put("/usr/lib/discovery/runtime/bin/java", program);
    UNITS.forEach(unit -> expected.put("/usr/lib/systemd/system/discovery" + unit, plain));
    expected.put("/usr/share/discovery/features", plain);
    expected.put("/usr/share/discovery/hardened.conf", plain);
    expected.put("/usr/share/discovery/protected-key.conf", plain);
    expected.put("/usr/share/doc/discovery/changelog.gz", plain);
    expected.put("/usr/share/doc/discovery/copyright", plain);
    expected.put("/usr/share/bash-completion/completions/discovery", plain);
    expected.put("/usr/share/zsh/site-functions/_discovery", plain);
    expected.put("/usr/share/zsh/vendor-completions/_discovery", "lrwxrwxrwx");
    expected.put("/usr/share/man/man1/discovery.1.gz", plain);
    return expected;
  }

  @Test
  void onlyAServerUnpacksItsStartCacheAndRemovesThatOfAnEarlierVersion() throws Exception {
    file("bin/discovery", Files.readString(Path.of("src/main/sh/discovery")));
    Path root = dir.resolve("root");
    Command.run("dpkg-deb", "--extract", build("1").toString(), root.toString()).text();
    Path link = root.resolve("usr/lib/discovery/lib/agent.aot");
    Path target = Path.of(root + Files.readSymbolicLink(link).toString());
    Files.delete(link);
    Files.createSymbolicLink(link, target);
    Path earlier = Files.createFile(Files.createDirectories(target.getParent()).resolve("0.aot"));
    Path config = dir.resolve("agent.json");
    String[] unpack = {"sh", root + "/usr/bin/discovery", "unpack-cache", config.toString()};

    Files.writeString(config, "{\"server\": false}");
    Command.run(unpack).text();
    assertFalse(Files.exists(link));

    Files.writeString(config, "{\"server\": true}");
    Command.run(unpack).text();
    assertEquals("cache", Files.readString(link));
    assertFalse(Files.exists(earlier));
  }

  @Test
  void thePackageOnlyDependsOnTheLibraryOfC() throws Exception {
    String needs = field(build("1"), "Depends");
    assertTrue(needs.matches("libc6 \\(>= 2\\.\\d+\\)"), needs);
  }

  /** The versions of symbols are texts in an ELF file, so a text file can stand for a runtime. */
  private Path buildForRuntime(String symbols) throws IOException, InterruptedException {
    file("runtime/bin/java", symbols);
    return build("1");
  }

  @Test
  void aPortableRuntimeMakesAPackageForAllHosts() throws Exception {
    Path deb = buildForRuntime("GLIBC_2.2.5 GLIBC_2.17 GLIBC_2.4");
    assertEquals("libc6 (>= 2.28)", field(deb, "Depends"));
    String hosts = Command.run(HOSTS.toString(), deb.toString()).text();
    assertContains(
        hosts, "Linux 4.18, glibc 2.28\n", "runs on:  RHEL 8, RHEL 9, RHEL 10, Debian 11, ");
    assertLacks(hosts, "not on:");
  }

  @Test
  void aRuntimeThatNeedsANewerLibraryIsReportedWithTheHostsThatRefuseIt() throws Exception {
    Path deb = buildForRuntime("GLIBC_2.38 GLIBC_2.4");
    assertEquals("libc6 (>= 2.38)", field(deb, "Depends"));
    String hosts = Command.run(HOSTS.toString(), deb.toString()).text();
    assertContains(
        hosts,
        "runs on:  RHEL 10, Debian 13, Ubuntu 24.04 ",
        "not on:   RHEL 8, RHEL 9, Debian 11, Debian 12, Ubuntu 22.04, ",
        "JAVA25_HOME");
  }

  @Test
  void aSnapshotVersionIsOlderThanItsRelease() throws Exception {
    Path snapshot = build("0.1.0-SNAPSHOT");
    assertEquals("0.1.0~snapshot", field(snapshot, "Version"));
    Command.run("dpkg", "--compare-versions", "0.1.0~snapshot", "lt", "0.1.0").text();
    String name = snapshot.getFileName().toString();
    assertTrue(name.matches("discovery_0\\.1\\.0~snapshot_[a-z0-9]+\\.deb"), name);
  }

  @Test
  void filesOfOperatorsAreNotOverwritten() throws Exception {
    Path deb = build("1");
    assertEquals(
        "/etc/default/discovery\n",
        Command.run("dpkg-deb", "--info", deb.toString(), "conffiles").text());
    assertFalse(entries(deb).containsKey("/etc/discovery/agent.json"));
  }

  @Test
  void theSameFilesMakeTheSamePackage() throws Exception {
    byte[] first = Files.readAllBytes(build("1"));
    byte[] second = Files.readAllBytes(build("1"));
    assertArrayEquals(first, second);
  }

  @Test
  void aMissingDistributionIsReportedWithARemedy() throws Exception {
    Command refused =
        Command.run(BUILD.toString(), dir.resolve("none").toString(), "1", dir.toString());
    assertEquals(1, refused.status());
    assertContains(refused.out(), "run ./run --build");
  }

  private Path build(String version) throws IOException, InterruptedException {
    Map<String, String> fixed = Map.of("SOURCE_DATE_EPOCH", "1700000000");
    Path out = dir.resolve("out");
    List<String> line = List.of(BUILD.toString(), distribution.toString(), version, out.toString());
    return Path.of(Command.run(fixed, line).text().strip());
  }

  private Path file(String name, String content) throws IOException {
    Path file = distribution.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
  }

  private static Map<String, Entry> entries(Path deb) throws IOException, InterruptedException {
    Map<String, Entry> entries = new TreeMap<>();
    Map<String, String> zone = Map.of("TZ", "UTC");
    List<String> line = List.of("dpkg-deb", "--contents", deb.toString());
    for (String entry : Command.run(zone, line).text().lines().toList()) {
      Matcher matcher = ENTRY.matcher(entry);
      assertTrue(matcher.matches(), entry);
      String target = matcher.group(6) == null ? "" : matcher.group(6);
      entries.put(
          matcher.group(4),
          new Entry(matcher.group(1), matcher.group(2), matcher.group(3), target));
    }
    return entries;
  }

  private static Entry entry(Map<String, Entry> entries, String path) {
    return Objects.requireNonNull(entries.get(path), path);
  }

  private static String field(Path deb, String name) throws IOException, InterruptedException {
    return Command.run("dpkg-deb", "--field", deb.toString(), name).text().strip();
  }
}
