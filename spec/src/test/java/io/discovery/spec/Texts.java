package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Assertions on outputs and messages, whose failure shows the whole text. */
final class Texts {
  private Texts() {}

  /** Fails unless the text has each of the parts. */
  static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> '"' + part + "\" is not in:\n" + text);
    }
  }

  /** Fails if the text has one of the parts. */
  static void assertLacks(String text, String... parts) {
    for (String part : parts) {
      assertFalse(text.contains(part), () -> '"' + part + "\" is in:\n" + text);
    }
  }
}
