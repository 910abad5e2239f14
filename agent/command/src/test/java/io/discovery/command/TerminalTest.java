package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTest {
  @ParameterizedTest
  @CsvSource({
    "/dev/pts/3, xterm, '', COLOUR",
    "/dev/tty1, linux, '', COLOUR",
    "/dev/pts/3, xterm, 1, MONOCHROME",
    "/dev/pts/3, '', '', MONOCHROME",
    "/dev/pts/3, dumb, '', NONE",
    "pipe:[17], xterm, '', NONE",
    "/var/log/out, xterm, '', NONE"
  })
  void onlyATerminalWithoutNoColorHasColour(
      String device, String term, String noColor, Terminal expected) {
    assertEquals(expected, Terminal.of(device, Map.of("TERM", term, "NO_COLOR", noColor)));
  }
}
