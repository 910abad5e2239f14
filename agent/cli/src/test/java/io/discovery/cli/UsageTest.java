package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.agent.Version;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Help and version. */
class UsageTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void everyCommandHasHelpAndIsListedInTheUsage() {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "--help"));
    for (String verb : new String[] {"agent", "catalog", "kv", "members", "validate", "version"}) {
      assertContains(out.toString(), "  " + verb);
      PrintWriter help = new PrintWriter(out, true);
      assertEquals(0, Verbs.run(help, new PrintWriter(err, true), verb, "-help"), verb);
      assertTrue(out.toString().contains("Usage: discovery " + verb), verb);
    }
    PrintWriter help = new PrintWriter(out, true);
    assertEquals(0, Verbs.run(help, new PrintWriter(err, true), "kv", "get", "--help"));
    assertContains(out.toString(), "Usage: discovery kv get");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ack",
        "compare",
        "debug",
        "doctor",
        "external",
        "git",
        "import",
        "inventory",
        "notify",
        "reservations",
        "retire",
        "rolling",
        "silence",
        "snapshot",
        "status",
        "template",
        "watch"
      })
  void theVerbsOfFeaturesAreFoundByName(String verb) {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), verb, "-h"));
    assertTrue(out.toString().startsWith("Usage: discovery " + verb + " "), out.toString());
  }

  @Test
  void theHelpHasEveryVerbInOneGroup() {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "-h"));
    String help = out.toString();
    assertContains(help, "\nFind a fault:\n  status ");
    assertFalse(help.contains("Other commands:"), "add the new verb to HelpGroups:\n" + help);
    for (String verb : Verbs.parser().getSubcommands().keySet()) {
      assertEquals(
          1, help.lines().filter(line -> line.startsWith("  " + verb + " ")).count(), verb);
    }
  }

  @Test
  void helpIsAlsoACommand() {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "help"));
    assertTrue(out.toString().startsWith("Usage: discovery [OPTIONS]"), out.toString());
    PrintWriter help = new PrintWriter(out, true);
    assertEquals(0, Verbs.run(help, new PrintWriter(err, true), "help", "kv", "get"));
    assertContains(out.toString(), "Usage: discovery kv get");
  }

  @Test
  void optionsWithoutEffectAreHidden() {
    assertEquals(
        0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "agent", "-h"));
    String help = out.toString();
    assertTrue(help.contains("-pid-file=") && !help.contains("-log-file="), help);
  }

  @Test
  void helpShowsTheOptionsOfACommandBeforeThoseOfTheConnection() {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "why", "-h"));
    String help = out.toString();
    assertTrue(help.startsWith("Usage: discovery why [OPTIONS] SERVICE\n"), help);
    String[] parts = help.split("\nConnection to the agent:\n", -1);
    assertEquals(2, parts.length, help);
    assertTrue(parts[0].contains("-node=") && !parts[0].contains("-ca-file="), help);
    assertTrue(!parts[1].contains("-node=") && parts[1].contains("-ca-file="), help);
  }

  @ParameterizedTest
  @CsvSource({
    "force-leave, NODE",
    "history, CHECK",
    "join, ADDRESS...",
    "rtt, NODE [NODE]",
    "event, [PAYLOAD]",
    "rolling, -service <name> -- COMMAND...",
    "snapshot save, FILE"
  })
  void theUsageShowsHowManyArgumentsACommandAccepts(String verb, String arguments) {
    assertEquals(
        0,
        Verbs.run(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            (verb + " -help").split(" ", -1)));
    assertEquals(
        "Usage: discovery " + verb + " [OPTIONS] " + arguments,
        out.toString().lines().findFirst().orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "-version", "--version", "-v"})
  void theVersionIsPrintedForAllSpellingsOfConsul(String word) {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), word));
    assertEquals("discovery v" + Version.CURRENT + "\n", out.toString());
  }

  @Test
  void anUnknownCommandIsRefusedWithTheUsage() {
    assertEquals(2, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "membres"));
    assertContains(err.toString(), "members");
  }
}
