package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archives of the modules that {@code bin/build-modules} creates. */
@Tag("slow")
class ModulesTest {
  private static final List<String> MODULES =
      List.of("discovery", "discovery_hiera", "discovery_facts");

  @TempDir private Path home;

  private Path build(String name) throws IOException, InterruptedException {
    return build(name, Map.of(), 0);
  }

  private Path build(String name, Map<String, String> environment, int status)
      throws IOException, InterruptedException {
    Path out = home.resolve(name);
    Path output = home.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
                SpecPaths.TARGET.resolveSibling("bin/build-modules").toString(), out.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process building = builder.start();
    assertTrue(building.waitFor(1, TimeUnit.MINUTES));
    assertEquals(status, building.exitValue(), Files.readString(output));
    return out;
  }

  private static String archive(String module) throws IOException {
    String text = Files.readString(SpecPaths.MODULE.resolve("metadata.json"));
    Map<?, ?> metadata = (Map<?, ?>) Objects.requireNonNull(Json.read(text));
    return "discovery-" + module + "-" + metadata.get("version") + ".tar.gz";
  }

  @Test
  void equalSourcesMakeEqualArchives() throws IOException, InterruptedException {
    Path one = build("one");
    build("two");
    Path again = build("two");
    for (String module : MODULES) {
      assertArrayEquals(
          Files.readAllBytes(one.resolve(archive(module))),
          Files.readAllBytes(again.resolve(archive(module))),
          module);
      assertTrue(Files.exists(again.resolve("modules").resolve(module).resolve("metadata.json")));
    }
  }

  @Test
  void theSpecsAreNotPublished() throws IOException, InterruptedException {
    Path built = build("built").resolve("modules/discovery");
    for (String part : List.of("spec", "Gemfile", "Rakefile", ".rspec")) {
      assertTrue(Files.exists(SpecPaths.MODULE.resolve(part)), part);
      assertFalse(Files.exists(built.resolve(part)), part);
    }
  }

  @Test
  void theTasksAndThePluginOfBoltArePublished() throws IOException, InterruptedException {
    Path built = build("built").resolve("modules/discovery");
    for (String part : List.of("tasks/why.json", "tasks/why.sh", "bolt_plugin.json")) {
      assertEquals(-1, Files.mismatch(SpecPaths.MODULE.resolve(part), built.resolve(part)), part);
    }
  }

  @Test
  void metadataAndLinksNameTheProject() throws IOException, InterruptedException {
    String source = "https://git.example.lan/discovery.git";
    String page = "https://git.example.lan/discovery/tree/main";
    Map<String, String> urls =
        Map.of("DISCOVERY_SOURCE", source, "DISCOVERY_PROJECT_PAGE", page + "/");
    Path built = build("built", urls, 0).resolve("modules");
    for (String module : MODULES) {
      String text = Files.readString(built.resolve(module).resolve("metadata.json"));
      Map<?, ?> metadata = (Map<?, ?>) Objects.requireNonNull(Json.read(text));
      assertEquals(source, metadata.get("source"));
      assertEquals(page, metadata.get("project_page"));
      for (String target : links(built.resolve(module))) {
        Path file =
            target.startsWith(page)
                ? SpecPaths.MODULE.resolveSibling(target.substring(page.length() + 1))
                : built.resolve(module).resolve(target);
        assertTrue(Files.exists(file), module + " links to " + target);
      }
    }
    assertTrue(links(built.resolve("discovery")).contains(page + "/docs/start/install.md"));
  }

  @Test
  void withoutAProjectPageNoLinkLeavesAModule() throws IOException, InterruptedException {
    Path built = build("built").resolve("modules");
    for (String module : MODULES) {
      assertEquals(
          List.of(),
          links(built.resolve(module)).stream().filter(link -> link.contains("..")).toList());
    }
    String readme = Files.readString(built.resolve("discovery/README.md")).replace('\n', ' ');
    assertContains(readme, " docs/operate/backups.md of the project describes");
  }

  @Test
  void aUrlWithAPasswordIsRefused() throws IOException, InterruptedException {
    build("built", Map.of("DISCOVERY_SOURCE", "https://a:s3cr3t@git.example.lan/d.git"), 1);
    String output = Files.readString(home.resolve("output"));
    assertTrue(output.contains("--source") && !output.contains("s3cr3t"), output);
  }

  /** Returns the files to which the README of a module links. */
  private static List<String> links(Path module) throws IOException {
    return Pattern.compile("]\\(([^)#]+)")
        .matcher(Files.readString(module.resolve("README.md")))
        .results()
        .map(link -> link.group(1))
        .toList();
  }

  @OnEachPuppet
  void puppetInstallsTheArchivesWithoutTheForgeAndReportsNoChanges(PuppetVersion version)
      throws IOException, InterruptedException {
    Path built = build("built");
    for (String module : MODULES) {
      module(
              version,
              "install",
              "--ignore-dependencies",
              "--target-dir=" + home.resolve("modules"),
              built.resolve(archive(module)).toString())
          .expectSuccess();
      String changes =
          module(version, "changes", home.resolve("modules").resolve(module).toString())
              .expectSuccess()
              .output();
      assertContains(changes, "No modified files");
    }
  }

  private Ruby.Finished module(PuppetVersion version, String... words) {
    List<String> line = new ArrayList<>(List.of(words));
    line.addFirst("module");
    line.add("--color=false");
    return Ruby.puppet(version, home, line.toArray(String[]::new)).run();
  }
}
