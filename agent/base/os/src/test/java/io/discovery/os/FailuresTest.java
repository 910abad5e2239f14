package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @Test
  void theReasonIsTheMessageWithoutClassNames() {
    IOException refused = new IOException("connection refused");
    assertEquals("connection refused", Failures.reason(refused));
    assertEquals("connection refused", Failures.reason(new CompletionException(refused)));
  }

  @Test
  void aFailureWithoutAMessageIsNamedByItsClass() {
    assertEquals(
        "java.util.concurrent.TimeoutException",
        Failures.reason(new CompletionException(new TimeoutException())));
  }
}
