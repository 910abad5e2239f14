package io.discovery.progress;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ProgressListenerTest {
  private static final String OUTER = "progress/ProgressListenerTest$";

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Mixed {
    @Test
    void fails() {
      fail("first\npassed in the message");
    }

    @Test
    void needsRoot() {
      abort("no root");
    }
  }

  static class WithoutSetup {
    @BeforeAll
    static void start() {
      fail("no server");
    }

    @Test
    void neverRuns() {}
  }

  static class Passing {
    @Test
    void passes() {}

    @RepeatedTest(2)
    void passesTwice() {}
  }

  private static List<String> run(Class<?> tests) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    AtomicLong clock = new AtomicLong();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .build(),
            new ProgressListener(out, () -> clock.addAndGet(1_500_000_000L)));
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void aClassThatPassesHasOneLineWithItsTimeAndItsNumberOfTests() {
    assertLinesMatch(List.of("passed    1.5 s     3  " + OUTER + "Passing"), run(Passing.class));
  }

  @Test
  void failedAndSkippedTestsAreNamedWithTheirReason() {
    assertLinesMatch(
        List.of(
            "FAILED " + OUTER + "Mixed#fails",
            "    ProgressListenerTest.java:\\d+: .*AssertionFailedError: first",
            "    passed in the message",
            "SKIPPED " + OUTER + "Mixed#needsRoot",
            "    .*: no root",
            "failed    1.5 s     0  " + OUTER + "Mixed"),
        run(Mixed.class));
  }

  @Test
  void aClassWhoseSetupFailsHasFailed() {
    assertLinesMatch(
        List.of(
            "FAILED " + OUTER + "WithoutSetup",
            "    .*: no server",
            "failed    1.5 s     0  " + OUTER + "WithoutSetup"),
        run(WithoutSetup.class));
  }
}
