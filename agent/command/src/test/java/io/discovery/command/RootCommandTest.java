package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Arguments and exit statuses of all verbs. */
class RootCommandTest {
  private final StringWriter printed = new StringWriter();

  @Command(
      name = "group",
      subcommands = {Echo.class, Fail.class})
  static final class Group extends VerbGroup {}

  @Command(name = "echo")
  static final class Echo extends Verb {
    @Option(names = "-flag")
    private boolean flag;

    @Option(names = "-text")
    private String text = "-";

    @Parameters private List<String> data = List.of();

    @Override
    protected void run() {
      show(flag + " " + text + " " + String.join("+", data));
    }
  }

  @Command(name = "fail")
  static final class Fail extends Verb {
    @Override
    protected void run() {
      failIf(true);
      failIf(false);
    }
  }

  private int run(String words) {
    PrintWriter both = new PrintWriter(printed, true);
    return RootCommand.execute(List.of(Group.class), both, both, words.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "-flag a, true - a",
    "-flag=false a, false - a",
    "--flag false --text b a, false b a",
    "-flag=true false, true - false",
    "-text true a --flag true, false true a+--flag+true"
  })
  void aFlagMayHaveAValueAndDataStaysUnchanged(String arguments, String parsed) {
    assertEquals(0, run("group echo " + arguments));
    assertEquals(parsed + "\n", printed.toString());
  }

  @Test
  void aGroupNamesItsSubcommands() {
    assertEquals(2, run("group"));
    assertTrue(printed.toString().startsWith("Specify a subcommand: echo or fail.\n"));
  }

  @Test
  void aFailureIsKeptUntilTheEnd() {
    assertEquals(1, run("group fail"));
  }
}
