package io.discovery.acceptance.setup;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.setup.JdkMirror.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The user's cache has the whole JDK with the pinned digest, or nothing. */
@Tag("main-job")
@Tag("slow")
class JdkDownloadTest {
  private static final String BUILD = "./run --build --yes";

  @AutoClose private final ScriptedHost host;

  JdkDownloadTest() throws IOException {
    host = new ScriptedHost(ScriptedHost.Kind.OTHER);
    host.installBuildTools();
  }

  @ParameterizedTest
  @CsvSource({"x86_64, x64", "aarch64, aarch64"})
  void eachArchitectureGetsItsArchive(String machine, String name) throws IOException {
    setMachine(machine);
    host.run(BUILD).requireSuccess();
    String path =
        "/temurin/jdk-99.0.1%2B2/OpenJDK99U-jdk_" + name + "_linux_hotspot_99.0.1_2.tar.gz";
    assertEquals(List.of(path), host.mirror().requests());
  }

  @Test
  void anotherArchitectureIsToldToNameItsJdk() throws IOException {
    setMachine("riscv64");
    Finished run = host.run(BUILD);
    assertEquals(1, run.status());
    assertContains(run.err(), "riscv64", "JAVA_HOME");
    host.run("JAVA_HOME=" + host.path("jdk") + " " + BUILD).requireSuccess();
    assertEquals(List.of(), host.mirror().requests());
  }

  @ParameterizedTest
  @CsvSource({"DAMAGED, is damaged", "CUT_OFF, failed", "NOT_FOUND, failed"})
  void aBadDownloadIsRefusedAndLeavesNothing(Answer answer, String reason) throws IOException {
    host.mirror().answer(answer);
    Finished run = host.run(BUILD);
    assertEquals(1, run.status());
    assertContains(run.err(), reason + ", and nothing was kept");
    assertEquals(List.of(), host.cached());
    assertFalse(Files.exists(host.path("java-home")), "Maven has run");
  }

  @Test
  void ctrlCLeavesNothing() throws Exception {
    assertTrue(stopDownload("INT").contains("interrupted, and nothing was kept"));
    assertEquals(List.of(), host.cached());
  }

  @Test
  void theNextRunRemovesWhatAKilledOneHasLeft() throws Exception {
    stopDownload("KILL");
    host.mirror().answer(Answer.COMPLETE);
    host.run(BUILD).requireSuccess();
    assertEquals(List.of(host.javaHome()), host.cached());
    assertEquals(2, host.mirror().requests().size());
  }

  @Test
  void twoRunsAtOnceDownloadOnce() {
    host.run("%1$s & %1$s && wait $!".formatted(BUILD)).requireSuccess();
    assertEquals(1, host.mirror().requests().size());
  }

  @Test
  void thePasswordOfAMirrorIsNotPrinted() {
    host.mirror().answer(Answer.NOT_FOUND);
    String url = host.mirror().url();
    String err =
        host.run("DISCOVERY_JDK_MIRROR=" + url.replace("//", "//me:s3cr3t@") + " " + BUILD).err();
    assertContains(err, url);
    assertLacks(err, "s3cr3t");
  }

  private void setMachine(String machine) throws IOException {
    Files.writeString(host.path("bin/uname"), "#!/bin/sh\necho Linux " + machine);
  }

  /** Sends a signal to the process group in the middle of the download, and returns the output. */
  private String stopDownload(String signal) throws Exception {
    host.mirror().answer(Answer.STALLED);
    Path log = host.path("log");
    ProcessBuilder builder = new ProcessBuilder("setsid");
    builder.command().addAll(host.words("exec " + BUILD));
    Process run = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Eventually.awaitTrue("the download has begun", () -> !host.mirror().requests().isEmpty());
      host.run("kill -%s -- -%d".formatted(signal, run.pid())).requireSuccess();
      assertTrue(run.waitFor(Eventually.TIMEOUT));
    } finally {
      run.destroyForcibly();
    }
    return Files.readString(log);
  }
}
