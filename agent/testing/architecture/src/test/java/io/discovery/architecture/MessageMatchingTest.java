package io.discovery.architecture;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No decision depends on the wording of a message, outside the listed places. */
class MessageMatchingTest {
  private static final String ADAPTER = "ReleasedTexts";
  private static final String CONSUL = "Consul's API";

  /** The classes and members that read a text for which there is no code, with its author. */
  private static final Map<String, String> FOREIGN =
      Map.ofEntries(
          entry("ClientListeners.withPortHolder", "the OS"),
          entry("StorageFull.or", "the OS"),
          entry("Output.loss", "the OS"),
          entry("CheckSteps.isConnectionRefused", "the OS"),
          entry("ApiClient.unreachable", "the JDK"),
          entry("SyntaxProblems", "Jackson"),
          entry("Operator.remedy", "RE2/J"),
          entry("Fetcher.fetch", "JGit"),
          entry("FileKeys.LFS_POINTER", "Git LFS"),
          entry("ChatPayloads.isError", "Teams"),
          entry("FirewallProbe", "iptables and nft"),
          entry("Machine.run", "iptables and nft"),
          entry("NftRules.compare", "nft"));

  /** Those that compare a name, or read a line, that their own package has written. */
  private static final Set<String> OWN_FORMATS =
      Set.of(
          "BootstrapReport.tried",
          "KnownPeers.isDuplicated",
          "Drains.isOurs",
          "Check.isDrainOfTurn",
          "SmtpReplies.refusesMessage",
          "CheckOutput.lacksBeginning",
          "Redirects.hostIn");

  /** The same for Ruby, shell and JavaScript: the phrases, with their author. */
  private static final Map<String, String> IN_SCRIPTS =
      Map.of(
          "No path to datacenter",
          CONSUL,
          "Endpoint is blocked",
          CONSUL,
          "No node found",
          CONSUL,
          "index is stale",
          CONSUL,
          "Permission denied",
          CONSUL,
          "dnssec-validation no;",
          "BIND",
          "Could not run command from postrun_command",
          "Puppet",
          " with status ",
          "the status file of templates, which ReleasedTexts reads, too");

  private static final Pattern SCRIPT =
      Pattern.compile(
          "agent/.*/src/main/(deb/.*|helper/.*|.*/page/.*\\.js)"
              + "|(puppet-module|hiera-backend|facter-plugin)/(lib|files|tasks|templates)/.*");

  /** What compares or cuts a text in Ruby, JavaScript, shell and awk, up to the pattern. */
  private static final String SCRIPT_OPERATION =
      String.join(
          "|",
          "\\.(include\\?|(start|end)_with\\?|match\\??|g?sub|includes|(starts|ends)With)\\(['\"/]",
          "\\.(split|r?partition|scan|grep(_v)?|r?index|indexOf|delete_(pre|suf)fix)\\(['\"/]",
          "([=!][=~]|\\bwhen) ['\"/]",
          "\\w\\[/",
          "(&&|~) /",
          "\\b(grep|sed)( -\\w+)* ['\"](s?/)?",
          "[ |]\\*['\"]");

  /** Such an operation with a string or regular expression that has two words. */
  private static final Pattern SCRIPT_MATCH =
      Pattern.compile("(" + SCRIPT_OPERATION + ")[^'\"/\\n]*[A-Za-z] [a-z][^'\"/\\n]*");

  private static final Pattern LOST_CODE =
      Pattern.compile("new CommandFailure\\([^;\"]*,\\s*[\\w.]*reply(\\(\\))?\\.text\\(\\)\\)");

  @Test
  void onlyTheAdapterReadsOurMessages() {
    Set<String> unused = new TreeSet<>(FOREIGN.keySet());
    unused.addAll(OWN_FORMATS);
    unused.add(ADAPTER);
    Set<String> allowed = Set.copyOf(unused);
    List<String> found = new ArrayList<>();
    for (TextMatches.Match each : TextMatches.in(Parsed.of(shipped(".java")))) {
      String name = allowed.contains(each.type()) ? each.type() : each.type() + "." + each.member();
      unused.remove(name);
      if (!allowed.contains(name)) {
        found.add(name + ": " + each.code() + "\n");
      }
    }
    assertEquals(
        List.of(),
        found,
        "use a RefusalCode or another type; read the texts of released versions in ReleasedTexts");
    assertEquals(Set.of(), unused, "remove these from the lists of this test");
  }

  @Test
  void scriptsMatchOnlyListedPhrases() {
    List<String> found = new ArrayList<>();
    for (Path file : Project.files("")) {
      if (SCRIPT.matcher(file.toString()).matches()) {
        SCRIPT_MATCH
            .matcher(Project.read(file))
            .results()
            .map(MatchResult::group)
            .filter(code -> IN_SCRIPTS.keySet().stream().noneMatch(code::contains))
            .forEach(code -> found.add(file + ": " + code));
      }
    }
    assertEquals(List.of(), found, "use a status, a header, or a class of error");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "line.split('held for')",
        "logs && /^  message: .?Changes are held for / { held = 1 }",
        "grep -q 'are held' report",
        "case $why in *'no slot'*) ;; esac"
      })
  void phrasesInScriptsAreFound(String code) {
    assertTrue(SCRIPT_MATCH.matcher(code).find());
  }

  @Test
  void theWordsThatOthersLookForAreStillWritten() {
    String code = shipped(".java").stream().map(Project::read).collect(Collectors.joining());
    List<String> words = new ArrayList<>(IN_SCRIPTS.keySet());
    words.removeIf(each -> !CONSUL.equals(IN_SCRIPTS.get(each)));
    Pattern.compile("public static final String (\\w+)")
        .matcher(Project.read(shipped(ADAPTER + ".java").getFirst()))
        .results()
        .forEach(each -> words.add(ADAPTER + "." + each.group(1)));
    words.add("show(\"Waiting: ");
    words.removeIf(code::contains);
    assertEquals(List.of(), words, "released agents and Puppet modules depend on these words");
  }

  @Test
  void aFailedReplyIsPassedOnWithItsCode() {
    assertEquals(
        List.of(),
        shipped(".java").stream().filter(it -> LOST_CODE.matcher(Project.read(it)).find()).toList(),
        "give CommandFailure the reply, not its text");
  }

  @Test
  void phrasesAndMessagesAreFound(@TempDir Path directory) throws IOException {
    String source =
        """
        class A {
          static final String WORDS = "is " + "reserved";
          static final String ALIAS = A.WORDS;
          Pattern pattern = Pattern.compile("with status [0-9]+");
          void literal() { x.contains("feature level"); }
          void constant() { x.startsWith(ALIAS); }
          void reversed() { WORDS.equals(x); }
          void label() { switch (x) { case "no leader" -> {} } }
          void oneWord() { String.valueOf(e.getMessage()).strip().contains("denied"); }
          void clauses() { x.split("; ", 2); }
          void prefix() { output.indexOf(": "); }
          void header() { line.split(": "); }
          void unchanged() { why.equals(before); }
          void name() { key.startsWith("check"); }
        }
        """;
    Parsed parsed = Parsed.of(List.of(Files.writeString(directory.resolve("A.java"), source)));
    assertEquals(
        List.of(
            "pattern", "literal", "constant", "reversed", "label", "oneWord", "clauses", "prefix"),
        TextMatches.in(parsed).stream().map(TextMatches.Match::member).toList());
  }

  private static List<Path> shipped(String suffix) {
    Pattern path = Pattern.compile("agent/(?!testing/|dist/).*/src/main/.*");
    return Project.files(suffix).stream()
        .filter(it -> path.matcher(it.toString()).matches())
        .toList();
  }
}
