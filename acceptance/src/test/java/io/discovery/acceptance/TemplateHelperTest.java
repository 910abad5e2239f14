package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The root helper removes only what it wrote, and only when the declaration is withdrawn. The test
 * takes the part of the agent: it supplies contents, and wakes the helper.
 */
class TemplateHelperTest {
  private static final String LISTEN =
      "s = UNIXServer.new('wake'); File.write('listens', ''); exec('ruby', *ARGV, 3 => s)";

  /** Versions of a declaration that cannot be understood. */
  private static final Map<String, String> BROKEN =
      Map.of(
          "empty", "",
          "cut", "{\"templ",
          "zeros", "\0\0\0\0",
          "misspelled", "{\"tempaltes\": []}",
          "beside-a-key", "{\"tempaltes\": [], \"watches\": []}",
          "unknown", "{\"files\": [], \"watches\": []}",
          "empty-tag",
              "{\"templates\": [{\"path\": \"/x\", \"service\": \"a\", \"content\": \"{{}}\"}]}");

  @TempDir private Path home;
  private @Nullable Process helper;
  private int rounds;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(Objects.equals(System.getProperty("user.name"), "root"), "the helper runs as root");
    for (String each : List.of("puppet.d", "conf.d", "rendered", "state", "out")) {
      Files.createDirectory(home.resolve(each));
    }
    Path script =
        Path.of("../agent/features/templates/src/main/helper/apply-templates").toAbsolutePath();
    ProcessBuilder builder =
        new ProcessBuilder(
            "ruby",
            "-rsocket",
            "-e",
            LISTEN,
            script.toString(),
            home + "/puppet.d",
            home + "/conf.d");
    builder.environment().put("DISCOVERY_COMMAND", Distribution.BUILT.launcher().toString());
    builder.environment().put("DISCOVERY_RENDERED_DIR", home + "/rendered");
    builder.environment().put("DISCOVERY_TEMPLATE_STATE_DIR", home + "/state");
    builder.directory(home.toFile()).redirectErrorStream(true);
    helper = builder.redirectOutput(home.resolve("log").toFile()).start();
    Eventually.awaitTrue("the helper listens", () -> Files.exists(home.resolve("listens")));
    declare("round", "");
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (helper != null) {
      helper.destroyForcibly().waitFor();
    }
  }

  private Path file(String name) {
    return home.resolve("out").resolve(name);
  }

  private Path declaration(String name) {
    return home.resolve("puppet.d").resolve(name + ".json");
  }

  private String id(String name) throws Exception {
    byte[] path = file(name).toString().getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(path), 0, 8);
  }

  private void render(String name, String content) throws Exception {
    Files.writeString(home.resolve("rendered").resolve(id(name)), content);
  }

  private void declare(String name, String keys) throws Exception {
    Files.writeString(
        declaration(name),
        "{\"templates\": [{\"path\": \"%s\", \"format\": \"json\", \"service\": \"web\"%s}]}"
            .formatted(file(name), keys));
    render(name, "ours");
  }

  /** Returns after a whole round: the helper reports when it has removed and written all files. */
  private void round() throws Exception {
    Path status = home.resolve("state").resolve(id("round") + ".status");
    Files.deleteIfExists(status);
    render("round", String.valueOf(++rounds));
    SocketChannel.open(UnixDomainSocketAddress.of(home.resolve("wake"))).close();
    Eventually.awaitTrue("the round ends", () -> Files.exists(status));
  }

  private String content(String name) throws IOException {
    return Files.exists(file(name)) ? Files.readString(file(name)) : "no file; " + log();
  }

  private String log() throws IOException {
    return Files.readString(home.resolve("log"));
  }

  @Test
  void aDeclarationThatCannotBeUnderstoodIsNoRemoval() throws Exception {
    List<String> others = List.of("link", "moved", "directory");
    for (String name : BROKEN.keySet()) {
      declare(name, "");
    }
    for (String name : others) {
      declare(name, "");
    }
    Files.move(declaration("directory"), home.resolve("conf.d/directory.json"));
    round();

    for (Map.Entry<String, String> each : BROKEN.entrySet()) {
      Files.writeString(declaration(each.getKey()), each.getValue());
      render(each.getKey(), "newer");
    }
    Files.delete(declaration("link"));
    Files.createSymbolicLink(declaration("link"), home.resolve("nothing"));
    Files.writeString(declaration("new"), Files.readString(declaration("moved")) + "}");
    Files.delete(declaration("moved"));
    Files.move(home.resolve("conf.d"), home.resolve("conf.old"));
    round();
    for (String name : BROKEN.keySet()) {
      assertEquals("newer", content(name), name);
    }
    for (String name : others) {
      assertEquals("ours", content(name), name);
    }

    Files.delete(declaration("empty"));
    Files.delete(declaration("link"));
    Files.writeString(declaration("cut"), "{}");
    Files.writeString(declaration("zeros"), "{\"templates\": []}");
    round();
    for (String name : List.of("empty", "link", "cut", "zeros")) {
      assertFalse(Files.exists(file(name)), name + ": " + log());
    }
  }

  @Test
  void onlyWhatTheHelperHasWrittenIsRemoved() throws Exception {
    List<String> names = List.of("ours", "of-0.3.0", "replaced", "same", "never", "bad-owner");
    for (String name : names) {
      declare(name, name.equals("bad-owner") ? ", \"owner\": \"99999999999999999999\"" : "");
    }
    Files.delete(home.resolve("rendered").resolve(id("never")));
    Files.writeString(file("never"), "theirs");
    round();
    assertContains(log(), file("bad-owner") + ": ");

    Files.delete(home.resolve("state/plans").resolve(id("of-0.3.0") + ".written"));
    Files.writeString(file("replaced"), "theirs");
    Path marker = Files.createFile(home.resolve(".same.json.succeeded"));
    for (String name : names) {
      Files.delete(declaration(name));
    }
    round();
    assertFalse(Files.exists(file("ours")), log());
    assertFalse(Files.exists(file("of-0.3.0")), log());
    assertEquals("theirs", content("replaced"));
    assertEquals("theirs", content("never"));
    assertEquals("ours", content("same"));
    assertFalse(Files.exists(marker));
  }

  @Test
  void aSuccessorIsNotOverwrittenWhileItsPuppetRunLasts() throws Exception {
    declare("pool", "");
    Files.createFile(home.resolve(".pool.json.succeeded"));
    Files.writeString(file("pool"), "theirs");
    round();
    assertEquals("theirs", content("pool"));
  }
}
