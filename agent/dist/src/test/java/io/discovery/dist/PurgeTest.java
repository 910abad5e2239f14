package io.discovery.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package's purge, with all of its paths moved below a directory. */
class PurgeTest {
  private static final List<String> OURS =
      List.of(
          "etc/discovery/.template_web.conf-01234567.json.succeeded",
          "etc/discovery/agent.json",
          "etc/discovery/puppet.d/datacenter_paris.pem",
          "etc/discovery/puppet.d/service_web.json",
          "etc/discovery/tls/.identity",
          "etc/discovery/tls/certname",
          "etc/discovery/tls/key.pem",
          "etc/systemd/system/discovery-tls.path.d/puppet.conf",
          "var/lib/discovery-snapshots/.automatic",
          "var/lib/discovery-templates/plans/plans.json",
          "var/lib/discovery/raft/snapshot-1-2");

  @TempDir private Path home;

  /** Returns the files that are left of ours and the others. */
  private List<String> purge(List<String> ours, List<String> others) throws Exception {
    Path root = home.resolve("root");
    for (String file : Stream.concat(ours.stream(), others.stream()).toList()) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.writeString(root.resolve(file), ours.contains(file) ? "# From Puppet\n" : "own\n");
    }
    String script =
        Files.readString(Path.of("src/main/deb/postrm"))
            .replaceAll("(?<![\\w.])/(etc|run|usr|var)/", root + "/$1/");
    var _ = Command.run("sh", "-c", script, "postrm", "purge").text();
    return files(root);
  }

  private static List<String> files(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile)
          .map(each -> root.relativize(each).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void nothingOfOursStays() throws Exception {
    assertEquals(List.of(), purge(OURS, List.of()));
    for (String directory :
        List.of("etc/discovery", "var/lib/discovery", "var/lib/discovery-snapshots")) {
      assertFalse(Files.exists(home.resolve("root").resolve(directory)), directory);
    }
  }

  @Test
  void snapshotsAndTheFilesOfOperatorsStay() throws Exception {
    List<String> others =
        List.of(
            "etc/discovery/conf.d/web.json",
            "etc/discovery/puppet.d/own.json",
            "etc/discovery/tls/own.pem",
            "etc/systemd/system/discovery-templates.service.d/places.conf",
            "var/lib/discovery-snapshots/20261222T031500Z-1.snap",
            "var/lib/discovery/data-snapshots/20261222T031500Z-1.snap");
    assertEquals(others, purge(OURS, others));
  }

  @Test
  void aKeyThatIsNoCopyStays() throws Exception {
    List<String> others = List.of("etc/discovery/tls/cert.pem", "etc/discovery/tls/key.pem");
    assertEquals(others, purge(List.of(), others));
  }
}
