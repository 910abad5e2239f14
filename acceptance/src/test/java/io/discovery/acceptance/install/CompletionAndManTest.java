package io.discovery.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Distribution;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Bash, zsh and man read the files of the Debian package. {@link PackagesTest} compares the rpm
 * with it.
 */
@Tag("release")
class CompletionAndManTest {
  private static final Shell SHELL = new Shell(Distribution.directory("completion"));
  private static final Path PRESS_TAB =
      Path.of("src/test/resources/completion/press_tab.py").toAbsolutePath();
  private static final String BASH =
      "XDG_DATA_DIRS=$PWD/root/usr/share; . /usr/share/bash-completion/bash_completion";
  private static final String ZSH =
      "fpath=($PWD/root$^fpath $fpath); autoload compinit; compinit -u";

  /** The package has no Java runtime, which takes long to compress. */
  @BeforeAll
  static void unpack() {
    SHELL.run(
        """
        install -D /bin/sh minimal/runtime/bin/java
        cp -R "$2/bin" "$2/share" minimal/
        dpkg-deb --extract "$("$1/agent/dist/src/main/deb/build" minimal 1.0 .)" root
        touch web.json 'cost in $USD.json'
        """,
        Published.PROJECT,
        Distribution.BUILT.home());
  }

  @ParameterizedTest
  @CsvSource({
    "mem, members",
    "operator raft li, operator raft list-peers",
    "rolling -gr, rolling -grace",
    "kv get -stale -rec, kv get -stale -recurse",
    "catalog services -tag, catalog services -tags",
    "agent -pid, agent -pid-file",
    "agent -config-file we, agent -config-file web.json",
    "agent -config-file=we, agent -config-file=web.json",
    "validate cos, validate cost in $USD.json",
    "template pl, template pl"
  })
  void tabCompletesVisibleVerbsOptionsAndFiles(String typed, String completed) {
    String script = "python3 \"$@\"";
    assertEquals(
        completed, SHELL.run(script, PRESS_TAB, "bash", BASH, "discovery " + typed), "bash");
    assertEquals(completed, SHELL.run(script, PRESS_TAB, "zsh", ZSH, "discovery " + typed), "zsh");
  }

  @Test
  void everyVerbHasAPageThatTheOverviewNames() {
    String overview = man("discovery");
    List<String> verbs = matches("(?m)^  ([a-z][a-z-]+) ", help(""));
    assertTrue(verbs.containsAll(List.of("ack", "why")), verbs::toString);
    for (String verb : verbs) {
      assertTrue(overview.contains("discovery-" + verb + "(1)"), verb);
      assertTrue(man("discovery " + verb).contains("discovery " + verb + " [OPTIONS]"), verb);
    }
  }

  @Test
  void theHelpAndTheOverviewNameTheManualThatIsInstalled() {
    String readme = "/usr/share/discovery/manual/README.md";
    assertTrue(help("").contains(readme));
    assertTrue(man("discovery").contains(readme));
    SHELL.run("test -s root$1", readme);
  }

  @ParameterizedTest
  @ValueSource(strings = {"agent", "keyring", "rolling", "acl token create"})
  void aPageHasAllWordsOfTheHelp(String verb) {
    String page = man("discovery-" + verb.replace(' ', '-'));
    String help = help(verb).replaceAll("Usage:|Commands:|Connection to the agent:", "");
    assertEquals(
        List.of(),
        matches("([\\w<>=-]+)", help).stream().filter(word -> !page.contains(word)).toList());
    assertFalse(page.contains("-log-file"), "a hidden option");
  }

  @Test
  void groffAndTheIndexOfManAcceptEveryPage() {
    assertEquals(
        "",
        SHELL.run(
            """
            for page in root/usr/share/man/man1/*; do
              zcat "$page" | groff -man -Tutf8 -ww -z
              lexgrog "$page" >/dev/null
            done
            """));
  }

  private static String man(String words) {
    return SHELL.run("man -M \"$PWD/root/usr/share/man\" $1", words);
  }

  private static String help(String verb) {
    return SHELL.run("\"$1\" $2 -help", Distribution.BUILT.launcher(), verb);
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
