package io.discovery.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.local.LocalAgent;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** A failure with a known cause is answered with its message and a matching status. */
class HttpProblemTest {
  private static void assertAnswered(int status, Exception failure) {
    HttpProblem problem =
        assertInstanceOf(HttpProblem.class, HttpProblem.of(new CompletionException(failure)));
    assertEquals(status, problem.status());
    assertEquals(failure.getMessage(), problem.responseText());
  }

  @Test
  void aKnownCauseIsAnsweredWithItsStatus() {
    assertAnswered(503, new RejectedExecutionException("the agent is stopping"));
    assertAnswered(507, new StorageFull("no disk space"));
    assertAnswered(
        507, new LocalAgent.NotPersisted("not stored", new StorageFull("no disk space")));
    assertAnswered(500, new LocalAgent.NotPersisted("not stored", new IOException("read-only")));
  }

  @Test
  void anUnknownCauseIsAnInternalError() {
    assertInstanceOf(IllegalStateException.class, HttpProblem.of(new ArithmeticException("/ 0")));
  }
}
