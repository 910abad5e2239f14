package io.discovery.git;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.DataDocuments;
import io.discovery.document.DocumentException;
import io.discovery.document.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives generated documents to the rules, to the Hiera level and to Puppet's own YAML level. */
@Tag("slow")
class HieraRulesTest {
  private static final int DOCUMENTS = Integer.getInteger("hiera.documents", 1500);

  private static final List<String> SCALARS =
      """
      text
      two words
      é😀
      2030-01-01
      '2030-01-01'
      2030-1-1
      2030-02-31
      2030-13-01
      2030-01-01T10:00:00Z
      2030-01-01 10:00:00.5 +01:00
      2030-01-01 10:00
      !!str 2030-01-01
      ! 2030-01-01
      ::1
      fe80::1
      ::ffff:192.0.2.1
      :symbol
      :"a b"
      !ruby/symbol a
      !!binary YQ==
      !ruby/object:Object {}
      0644
      0o17
      089
      0x1F
      0x_
      0b11
      1_000
      1,000
      22:22
      1:30:00.5
      00:11:22:33:44:55
      1e3
      1.5e+3
      .e+1
      1.
      .inf
      .nan
      99999999999999999999
      on
      No
      true
      ~
      null
      ''
      =
      <<
      a#b
      a?b
      a:b
      ?a
      a:?b
      -a
      "\\u00e9\\t\\/\\x41\\N"
      "\\ud83d\\ude00"
      "\\'"
      http://a.example/?b=c
      *a
      *b
      *a.b
      &a x
      &a.b x
      &é x
      """
          .lines()
          .toList();

  private static final List<String> BEGINNINGS =
      List.of("", "", "", "---\n", "# a\n", "%YAML 1.1\n---\n", "%YAML 1.2\n---\n", "%A\n---\n");

  private static final List<String> ENDS = List.of("", "", "\n", "\n", "\n...\n", "\n---\nb: 1\n");

  private final SplittableRandom random = new SplittableRandom(Long.getLong("hiera.seed", 1));

  @TempDir private Path directory;

  @Test
  @Tag("tools")
  void whatPassesIsReadWithTheValuesOfPuppet() throws Exception {
    List<String> documents = new ArrayList<>();
    for (int i = 0; i < DOCUMENTS; i++) {
      documents.add(document());
      Files.writeString(directory.resolve(i + ".yaml"), documents.getLast());
    }
    List<String> wrong = new ArrayList<>();
    int passed = 0;
    List<String> results = readInRuby();
    assertEquals(DOCUMENTS, results.size());
    for (String line : results) {
      String[] words = line.split(" ", -1);
      String text = documents.get(Integer.parseInt(words[0]));
      boolean passes = HieraRules.check("a.yaml", bytes(text), true).isEmpty();
      passed += passes ? 1 : 0;
      if (!isRight(text, passes, words[1])) {
        wrong.add("%s, passes: %s%n%s%n".formatted(words[1], passes, text));
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(passed > DOCUMENTS / 5, passed + " pass");
  }

  private static boolean isRight(String text, boolean passes, String result) {
    return switch (result) {
      case "more" -> true;
      // No well-formed hash that Puppet reads is refused.
      case "same" -> passes || !isHash(text);
      case "refused", "unusable" -> !passes;
      default -> false;
    };
  }

  @Test
  void aliasesOfALongTextAreRefusedBeforeHieraRefusesThem() {
    String text = "a: &a " + "x".repeat(100_000) + "\nb: [" + "*a, ".repeat(40) + "]";
    String reason = HieraRules.check("a.yaml", bytes(text), true).orElseThrow().reason();
    assertEquals("aliases expand the file to more than 3 MiB", reason);
  }

  private static boolean isHash(String text) {
    try {
      return DataDocuments.yaml("a.yaml", bytes(text)) instanceof Value.Obj;
    } catch (DocumentException e) {
      return false;
    }
  }

  private List<String> readInRuby() throws IOException, InterruptedException {
    String script = "src/test/resources/io/discovery/git/read_documents.rb";
    Path errors = directory.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder("ruby", script, "../../../hiera-backend", directory.toString())
            .redirectError(errors.toFile());
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process ruby = builder.start();
    String out = new String(ruby.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, ruby.waitFor(), Files.readString(errors));
    return out.lines().toList();
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String document() {
    String body =
        switch (random.nextInt(20)) {
          case 0 -> "- " + pick(SCALARS);
          case 1 -> pick(SCALARS);
          case 2 -> "";
          case 3, 4, 5, 6, 7 -> "first: &a {p: 1}\nsecond: &b\n  q: 2\n" + mapping("");
          default -> mapping("");
        };
    String text = pick(BEGINNINGS) + body + pick(ENDS);
    text = random.nextInt(8) == 0 ? text.replace("\n", "\r\n") : text;
    return random.nextInt(8) == 0 ? "\ufeff" + text : text;
  }

  private String mapping(String indentation) {
    List<String> lines = new ArrayList<>();
    for (int i = random.nextInt(2); i >= 0; i--) {
      String key = random.nextInt(5) == 0 ? pick(SCALARS) : "key" + i;
      lines.add(indentation + key + ":" + value(indentation + "  "));
    }
    if (random.nextInt(10) == 0) {
      lines.add(indentation + "<<: " + pick(List.of("*a", "[*a, *b]", "{key0: 1}", "[1]", "1")));
    }
    Collections.shuffle(lines, random);
    return String.join("\n", lines);
  }

  private String value(String indentation) {
    return switch (random.nextInt(indentation.length() > 4 ? 9 : 12)) {
      case 0 -> " [" + pick(SCALARS) + ", b]";
      case 1 -> " {" + pick(SCALARS) + pick(List.of(": 1}", ":1}", ":}", ":[1]}", "}"));
      case 2 -> "\n" + indentation + "- " + pick(SCALARS);
      case 3 -> pick(List.of(" |", " >-", " |+ # a")) + "\n" + indentation + pick(SCALARS);
      case 4 -> pick(List.of("\t", " \t")) + pick(SCALARS) + pick(List.of("", "\t", " # a"));
      case 9, 10, 11 -> "\n" + mapping(indentation);
      default -> " " + pick(SCALARS);
    };
  }
}
