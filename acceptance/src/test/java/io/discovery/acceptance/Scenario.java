package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/**
 * Tests that are steps on the same agents or machines. They run on one instance, by their
 * {@code @Order}, and each has its own result.
 *
 * <p>A failed step stops the later ones only if it is a {@link Prerequisite}; they are then
 * reported as skipped. A step that is selected alone first runs the prerequisites before it.
 *
 * <p>Start processes in {@code @BeforeAll} or in a step: JUnit cannot clean up after a constructor
 * that fails.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(PrerequisiteExtension.class)
public abstract class Scenario {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  /** Closes the resource after the last step, also after a failure; the newest one first. */
  protected final <T extends AutoCloseable> T closeAtEnd(T resource) {
    resources.push(resource);
    return resource;
  }

  @AfterAll
  protected final void closeResources() {
    assertAll("closing", resources.stream().<Executable>map(each -> each::close));
  }
}
