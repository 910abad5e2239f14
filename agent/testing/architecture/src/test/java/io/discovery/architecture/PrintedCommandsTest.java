package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A message gives a person no command into which a name or a path is inserted without quotes. */
class PrintedCommandsTest {
  /** The word after {@code discovery acl} is one of three constants. */
  private static final String PROGRAM =
      "\\b(discovery(?! acl [%\"])|systemctl|journalctl|chmod|chown|install -d|puppet"
          + " (agent|node))";

  /** A word of a command. After one of these words, the sentence continues instead. */
  private static final String WORD = " (?!(on|in|to|and|or|for|with|that|shows|lists) )[-\\w]+";

  private static final Pattern UNQUOTED =
      Pattern.compile(PROGRAM + "(" + WORD + ")+[ =](%(\\d\\$)?s|\"\\s*\\+)");

  private static final Pattern BETWEEN_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

  @Test
  void commandsWithNamesAreWrittenByShellWords() {
    List<String> found = new ArrayList<>();
    for (Path file : Project.sources()) {
      if (file.startsWith("agent") && file.toString().contains("src/main/")) {
        unquoted(Project.read(file)).forEach(command -> found.add(file + ": " + command));
      }
    }
    assertEquals(List.of(), found, "write the whole command with ShellWords.of");
  }

  @Test
  void concatenationAndFormatsAreFound() {
    assertEquals(1, unquoted("\"run discovery why \" + name").size());
    assertEquals(1, unquoted("\"run discovery git\"\n + \" reset %s\".formatted(name)").size());
    assertEquals(0, unquoted("\"run discovery members on \" + name").size());
  }

  private static List<String> unquoted(String source) {
    String joined = BETWEEN_LITERALS.matcher(source).replaceAll("");
    return UNQUOTED.matcher(joined).results().map(MatchResult::group).toList();
  }
}
