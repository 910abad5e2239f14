package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the module with the definitions that the agent accepts and refuses. */
class CorpusTest {
  private static final Path CORPUS =
      SpecPaths.MODULE.resolveSibling("agent/core/localstate/src/test/resources/definitions");

  /** A description, and the definition in the next line. */
  private static final Pattern ENTRY =
      Pattern.compile("  \"(.+)\":\n    \\{\"(service|check)\": (.*)\\}(,?)\n");

  /** Returns calls of the module's functions by the descriptions of the definitions. */
  private static Map<String, String> calls(String file) {
    Map<String, String> calls = new LinkedHashMap<>();
    Matcher entry = ENTRY.matcher(SpecPaths.read(CORPUS.resolve(file)));
    while (entry.find()) {
      // Puppet's syntax for a hash is that of a JSON object, with arrows instead of colons.
      String given = entry.group(3).replace("\": ", "\" => ");
      // The define adds service_id, and the function does not accept it.
      String alone = given.replace("\"service_id\" => \"web\", ", "");
      calls.put(
          entry.group(1),
          "discovery::%s_definition(%s, 'it') =~ Hash".formatted(entry.group(2), alone));
    }
    assertFalse(calls.isEmpty(), file + " was not read");
    return calls;
  }

  private static Set<String> accepted(String file) {
    Map<String, String> calls = calls(file);
    List<Object> answers = Puppet.any().evaluate(new ArrayList<>(calls.values()));
    List<String> descriptions = new ArrayList<>(calls.keySet());
    Set<String> accepted = new TreeSet<>();
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i).equals(true)) {
        accepted.add(descriptions.get(i));
      }
    }
    return accepted;
  }

  @Test
  void theModuleAcceptsEveryDefinitionThatTheAgentAccepts() {
    assertEquals(new TreeSet<>(calls("valid.json").keySet()), accepted("valid.json"));
  }

  @Test
  void theModuleRefusesEveryDefinitionThatTheAgentRefuses() {
    // The define uses the title of a service as its name.
    assertEquals(Set.of("a service without a name"), accepted("invalid.json"));
  }
}
