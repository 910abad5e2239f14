package io.discovery.document.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShellWordsTest {
  @Test
  void commandsAreQuotedForAShell() {
    assertEquals(
        "/usr/lib/nagios/plugins/check_disk -w 10%",
        ShellWords.of(List.of("/usr/lib/nagios/plugins/check_disk", "-w", "10%")));
    assertEquals(
        "sh -c 'it'\\''s $HOME; exit 2' ''",
        ShellWords.of(List.of("sh", "-c", "it's $HOME; exit 2", "")));
  }

  @Test
  void aCommandHasNoLineBreak() {
    assertEquals("kv $'a\\012rm \\047b\\134'", ShellWords.of("kv", "a\nrm 'b\\"));
  }
}
