package io.discovery.agent;

import static io.discovery.fixtures.Texts.assertLacks;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.keys.AccessKeys;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.ReadGuard;
import io.discovery.document.ValueJson;
import io.discovery.localstate.files.DefinitionSet;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.parser.SourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bad file of any kind stops only itself, and withdraws nothing. {@code -Dmutations.first} and
 * {@code -Dmutations.count} select other seeds.
 */
@Tag("slow")
class BadDeclarationsTest {
  private static final String FILE = "/conf/a.json";
  private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\w+");

  /** What replaces a key or a value. */
  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "[]",
          "{}",
          "[[]]",
          "[null]",
          "[{}]",
          "\"\"",
          "[\"\"]",
          "0",
          "-1",
          "0.5",
          "1e999",
          "99999999999999999999",
          "\"9999999999999h\"");

  /** What is inserted into a string, once or very often. */
  private static final List<String> PIECES =
      List.of(
          "{{", "}}", "{{}}", "{{#a}}", "{{>a}}", "{{=}}", "${", "${}", "(", ")", "[", "]", "*",
          "%", ":", "/", "/a", ".", "a.", "@", "-", "!", " ", "9", "not ", "\\\\", "\\\"", "\\n",
          "\\u0000", "\\ud800", "\\u0130");

  /** The readers of files, as an agent connects them. */
  private static final class Readers {
    final ConfigSchema schema;
    final FollowedFiles followed;
    final DefinitionSet definitions;

    Readers(ConfigSchema schema) {
      this.schema = schema;
      followed = new FollowedFiles(schema);
      definitions =
          new DefinitionSet(new DefinitionSet.Settings(Duration.ZERO, Set.copyOf(schema.names())));
    }

    /** Returns the problems of the file. */
    List<Problem> write(String path, String text) {
      var change = new TreeMap<String, PathState>();
      change.put(path, new PathState.Contents(text.getBytes(UTF_8)));
      var _ = definitions.step(0, new DefinitionSet.Input.Seen(followed.observe(0, change)));
      return output().quarantined().getOrDefault(path, List.of());
    }

    DefinitionSet.Output output() {
      return definitions.step(0, new DefinitionSet.Input.ScanComplete());
    }

    /** What is in effect. The last good policies are in the catalog while a file is broken. */
    List<Object> inEffect() {
      List<Object> all = new ArrayList<>(List.of(output().inEffect()));
      for (FollowedKey<?> key : schema.followed()) {
        Object value = followed.inEffect().get(key);
        if (!key.equals(AccessKeys.POLICIES)) {
          all.add(value instanceof Entries<?> entries ? entries.all() : value);
        }
      }
      return all;
    }

    boolean keepsPolicies() {
      return followed.inEffect().get(AccessKeys.POLICIES).brokenPaths().contains(FILE);
    }
  }

  private static Map<String, String> samples() throws IOException, DocumentException {
    byte[] all = Files.readAllBytes(Path.of("src/test/resources/declarations.json"));
    Map<String, String> samples = new TreeMap<>();
    JsonDocument.readObject("samples", all)
        .members()
        .forEach((key, member) -> samples.put(key, ValueJson.spaced(member.value())));
    return samples;
  }

  /** A new kind of declaration needs a sample. */
  static Set<String> kinds() {
    Set<String> kinds = new TreeSet<>(SourceKind.DEFINITION_KEYS);
    AgentSchema.ALL.followed().forEach(key -> kinds.add(key.name()));
    return kinds;
  }

  static String file(String kind, String key, String more) throws Exception {
    String sample = Objects.requireNonNull(samples().get(kind), "no sample of " + kind);
    return "{\"" + key + "\": " + sample + more + "}";
  }

  private static <T> T any(Random random, List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private static String mutate(String text, Random random) {
    List<MatchResult> tokens = TOKEN.matcher(text).results().toList();
    MatchResult token = any(random, tokens);
    String before = text.substring(0, token.start());
    String after = text.substring(token.end());
    int inside = token.start() + 1 + random.nextInt(Math.max(1, token.group().length() - 1));
    String piece = any(random, PIECES).repeat(random.nextInt(8) == 0 ? 5_000 : 1);
    return switch (random.nextInt(8)) {
      case 0 -> text.substring(0, inside);
      case 1 -> before + any(random, tokens).group() + after;
      case 2, 3 -> before + any(random, VALUES) + after;
      case 4 -> before + '"' + piece + '"' + after;
      default -> text.substring(0, inside) + piece + text.substring(inside);
    };
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aMutatedFileIsAcceptedOrRefusedWithAReason(String kind) throws Exception {
    String valid = file(kind, kind, "");
    Readers readers = new Readers(AgentSchema.ALL);
    assertEquals(List.of(), readers.write("/conf/b.json", "{\"service\": {\"name\": \"other\"}}"));
    long first = Long.getLong("mutations.first", 0);
    for (long seed = first; seed < first + Long.getLong("mutations.count", 300); seed++) {
      assertEquals(List.of(), readers.write(FILE, valid));
      List<Object> good = readers.inEffect();
      // The first values of Random hardly differ between neighbouring seeds.
      String text = mutate(valid, new Random(seed * 0x9e3779b97f4a7c15L));
      List<Problem> problems = readers.write(FILE, text);
      String context = "seed %d: %.600s: %.600s".formatted(seed, problems, text);
      for (Problem each : problems) {
        assertEquals(FILE, each.source(), context);
        assertFalse(each.reason().startsWith(ReadGuard.REASON), context);
      }
      assertTrue(readers.output().inEffect().containsKey("/conf/b.json"), context);
      // Each watch is accepted separately, and a conflict refuses only the later entry.
      boolean whole =
          !kind.equals("watches") && !problems.toString().contains("remove one of them");
      if (!problems.isEmpty() && whole) {
        assertEquals(good, readers.inEffect(), context);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aMisspelledKeyIsRefusedAndWithdrawsNothing(String kind) throws Exception {
    String neighbour = kind.equals("watches") ? ", \"queries\": []" : ", \"watches\": []";
    for (String more : List.of("", neighbour)) {
      Readers readers = new Readers(AgentSchema.ALL);
      assertEquals(List.of(), readers.write(FILE, file(kind, kind, more)));
      List<Object> good = readers.inEffect();
      for (String key : List.of("x" + kind, "unlike_any_key")) {
        assertEquals(key, readers.write(FILE, file(kind, key, more)).getFirst().key());
        assertEquals(good, readers.inEffect());
        assertTrue(readers.keepsPolicies());
      }
      assertNotEquals(
          List.of(), new Readers(AgentSchema.ALL).write(FILE, file(kind, "x" + kind, more)));

      assertEquals(List.of(), readers.write(FILE, "{}"));
      assertEquals(new Readers(AgentSchema.ALL).inEffect(), readers.inEffect());
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void theKeyOfAnotherKindIsRefusedAndWithdrawsNothing(String kind) throws Exception {
    Readers readers = new Readers(AgentSchema.ALL);
    assertEquals(List.of(), readers.write(FILE, file(kind, kind, "")));
    List<Object> good = readers.inEffect();
    for (String other : kinds()) {
      if (!other.equals(kind)) {
        assertNotEquals(List.of(), readers.write(FILE, "{\"" + other + "\": 1}"), other);
        assertEquals(good, readers.inEffect(), other);
        assertTrue(readers.keepsPolicies(), other);
      }
    }
  }

  @Test
  void anUnknownKeyBesideAllDeclarationsIsTolerated() {
    assertEquals(
        List.of(),
        new Readers(AgentSchema.ALL).write(FILE, "{\"watches\": [], \"_comment\": \"mine\"}"));
  }

  private static String failing(String value) {
    return switch (value) {
      case "exception" -> throw new IllegalStateException("quotes a secret");
      case "overflow" -> throw new StackOverflowError("quotes a secret");
      default -> value;
    };
  }

  @Test
  void anUnexpectedExceptionRefusesItsFileAndNamesIt() {
    ConfigSection section = new ConfigSection();
    FollowedKey<Entries<String>> key =
        section.entries(
            ConfigSection.Readers.AGENTS,
            "things",
            "",
            9,
            it -> failing(it.text("is", "")),
            (_, _) -> "");
    Readers readers = new Readers(CoreKeys.with(List.of(section)));
    String file = "{\"things\": {\"is\": \"%s\"}}";
    assertEquals(List.of(), readers.write(FILE, file.replace("%s", "good")));
    for (String failure : List.of("exception", "overflow")) {
      String problem = readers.write(FILE, file.replace("%s", failure)).getFirst().toString();
      assertTrue(problem.startsWith(FILE + ":1:1: " + ReadGuard.REASON), problem);
      assertLacks(problem, "secret");
      assertEquals(List.of(), readers.write("/conf/b.json", file.replace("%s", "b" + failure)));
      assertEquals(List.of("good", "b" + failure), readers.followed.inEffect().get(key).all());
      assertTrue(readers.keepsPolicies());
    }
  }
}
