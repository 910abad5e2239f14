package io.discovery.config;

import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Keys;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.SourceKind;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/** The option {@code -hcl}: configuration keys on the command line. */
final class HclOption {
  static final String NAME = "-hcl";

  /** Like definitions, these keys have an effect only in the files that the agent watches. */
  private static final Set<String> SECTIONS =
      Set.of("consulmirror", "datacenters", "gitsync", "notify", "policies", "queries", "watches");

  private HclOption() {}

  /** Returns the keys of the text, and adds what is wrong with it to the problems. */
  static Value.Obj parse(String text, List<Problem> problems) {
    try {
      Value.Obj object = Documents.readHcl(NAME, text.getBytes(StandardCharsets.UTF_8));
      object
          .members()
          .forEach(
              (key, member) -> {
                if (needsFile(Keys.fold(key))) {
                  problems.add(refusal(key, member.keyAt()));
                }
              });
      return object;
    } catch (DocumentException e) {
      problems.add(e.problem());
      return new Value.Obj(Position.START, new LinkedHashMap<>());
    }
  }

  private static boolean needsFile(String folded) {
    return SECTIONS.contains(folded) || SourceKind.DEFINITION_KEYS.contains(folded);
  }

  private static Problem refusal(String key, Position at) {
    return new Problem(
        NAME, at, key, "", "is read from files only", "write it into a file of -config-dir");
  }
}
