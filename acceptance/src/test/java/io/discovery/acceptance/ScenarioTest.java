package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("main-job")
class ScenarioTest {
  private static final DiscoverySelector ALL = DiscoverySelectors.selectClass(Steps.class);
  private static final DiscoverySelector LAST = DiscoverySelectors.selectMethod(Steps.class, "use");

  private static final List<String> actions = new ArrayList<>();
  private static String failing = "";

  static class Steps extends Scenario {
    @BeforeAll
    void start() {
      closeAtEnd(() -> act("close network"));
      closeAtEnd(() -> act("close agent"));
      act("start");
    }

    @Test
    @Order(1)
    void inspect() {
      act("inspect");
    }

    @Test
    @Order(2)
    @Prerequisite
    void prepare() {
      act("prepare");
    }

    @Test
    @Order(3)
    void use() {
      act("use");
    }

    private static void act(String action) {
      actions.add(action);
      assertNotEquals(failing, action);
    }
  }

  @Test
  void aFailedStepDoesNotHideTheLaterOnes() {
    assertEquals("failed successful successful, class successful", run(ALL, "inspect"));
    assertActions("start, inspect, prepare, use");
  }

  @Test
  void theStepsAfterAFailedPrerequisiteAreSkipped() {
    assertEquals("successful failed skipped, class successful", run(ALL, "prepare"));
    assertActions("start, inspect, prepare");
  }

  @Test
  void aSelectedStepRunsOnlyItsPrerequisitesFirst() {
    assertEquals("successful, class successful", run(LAST, ""));
    assertActions("start, prepare, use");
  }

  @Test
  void aSelectedStepFailsWithItsPrerequisite() {
    assertEquals("failed, class successful", run(LAST, "prepare"));
    assertActions("start, prepare");
  }

  @Test
  void resourcesAreClosedAfterAFailedStart() {
    assertEquals(", class failed", run(ALL, "start"));
    assertActions("start");
  }

  @Test
  void aResourceThatFailsToCloseDoesNotKeepTheOthersOpen() {
    assertEquals("successful, class failed", run(LAST, "close agent"));
    assertActions("start, prepare, use");
  }

  private static void assertActions(String beforeClosing) {
    assertEquals(beforeClosing + ", close agent, close network", String.join(", ", actions));
  }

  /** Returns the results of the steps, and that of the class. */
  private static String run(DiscoverySelector selection, String failingAction) {
    actions.clear();
    failing = failingAction;
    Results results = new Results();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selection)
                .enableImplicitConfigurationParameters(false)
                .build(),
            results);
    return String.join(" ", results.steps) + ", class " + results.ofClass;
  }

  private static final class Results implements TestExecutionListener {
    final List<String> steps = new ArrayList<>();
    String ofClass = "";

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
      steps.add("skipped");
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      String status = result.getStatus().name().toLowerCase(Locale.ROOT);
      if (test.isTest()) {
        steps.add(status);
      } else if (test.getSource().isPresent()) {
        ofClass = status;
      }
    }
  }
}
