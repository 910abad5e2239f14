package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CheckOutputTest {
  @Test
  void aSecretThatIsCutAtTheStartOfTheTailIsFound() {
    Redactor redactor = Redactor.NONE.with(Secret.of("0123456789"));
    byte[] last = "123456789 is wrong".getBytes(StandardCharsets.UTF_8);
    String shown = redactor.apply(CheckOutput.tail(last, 5000, 100));
    assertTrue(shown.endsWith("\n<hidden> is wrong"), shown);
  }
}
