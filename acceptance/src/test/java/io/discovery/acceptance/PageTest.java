package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page cannot have a block that its test misses, or output that a command does not print. */
@Tag("main-job")
class PageTest {
  private static final String NAMED = "<!-- run: one -->\n```console\n# false\n```\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {NAMED, "```sh\nls\n```\n", "```\nls\n```\n", "~~~sh\nls\n~~~\n"})
  void aBlockWithoutItsOwnNameIsRefused(String block) {
    assertThrows(AssertionError.class, () -> page(NAMED + block));
  }

  @Test
  void aBlockIsUnusedUntilItRunsAndFailsWithItsCommand() throws IOException {
    Page page = page(NAMED);
    assertEquals(Set.of("run: one"), page.unused());
    assertThrows(
        AssertionError.class,
        () -> Transcript.run(page.block("run: one"), line -> Command.of("sh", "-c", line).run()));
    assertEquals(Set.of(), page.unused());
  }

  @Test
  void eachShownLineNeedsALineOfItsOwnAndFurtherOnesAnEllipsis() {
    List<String> two = List.of("10.0.0.1  web…", "10.0.0.2  web…");
    assertTrue(Transcript.matches(two, "192.0.2.1 web1\n\n192.0.2.2 web2\n"));
    assertFalse(Transcript.matches(two, "192.0.2.1 web1\n"));
    assertFalse(Transcript.matches(List.of("a"), "a\nb\n"));
    assertTrue(Transcript.matches(List.of("a", "…"), "a\nb\n"));
  }

  private Page page(String text) throws IOException {
    return new Page(Files.writeString(directory.resolve("page.md"), text));
  }
}
