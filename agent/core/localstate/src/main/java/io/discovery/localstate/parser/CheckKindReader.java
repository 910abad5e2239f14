package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.document.Problem;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Determines the kind of a check from its keys and reads it. A check has exactly one kind. */
final class CheckKindReader {

  /** Consul takes a check with several of these kinds, and runs the first of them. */
  private static final List<CheckKindSchema> PRECEDENCE =
      List.of(HttpKeys.KIND, TcpKeys.KIND, GrpcKeys.KIND, DockerKeys.KIND, ScriptKeys.KIND);

  private CheckKindReader() {}

  /** The kind that was read, and its schema. */
  record Read(CheckKindSchema row, CheckKind kind) {}

  /** Returns null if it refused the check because it has no kind. */
  static @Nullable Read read(Fields fields, DefinitionPermissions trust) {
    fields.alias(ScriptKeys.ARGS.name(), ScriptKeys.ARGS.others().toArray(String[]::new));
    List<CheckKindSchema> asked = new ArrayList<>(CheckKindTable.ALL);
    asked.removeIf(kind -> !kind.given(fields));
    // The command of a docker check runs in the container only.
    if (asked.contains(DockerKeys.KIND)) {
      asked.remove(ScriptKeys.KIND);
    }
    if (asked.isEmpty()) {
      known(fields);
      if (!TtlKeys.refuseZero(fields)) {
        fields.refuse(
            Problem.Kind.UNKNOWN_KIND,
            "",
            "the check has no key that selects its kind",
            "add one of the keys " + CheckKindTable.selectorKeyNames());
      }
      return null;
    }
    if (asked.size() > 1 && PRECEDENCE.containsAll(asked)) {
      keepFirst(asked, fields);
    }
    CheckKindSchema row = asked.getLast();
    if (asked.size() > 1) {
      List<String> names = new ArrayList<>();
      asked.forEach(kind -> names.add(givenBy(kind, fields)));
      fields.refuse(
          names.getLast(),
          "a check can have only one kind, but this one has " + String.join(" and ", names),
          "write a separate check for each kind");
    }
    CheckKind kind = row.reader().read(fields, trust);
    if (asked.size() == 1) {
      noticeKeysOfOtherKinds(fields, row);
    }
    known(fields);
    return new Read(row, kind);
  }

  private static void keepFirst(List<CheckKindSchema> asked, Fields fields) {
    asked.sort(Comparator.comparingInt(PRECEDENCE::indexOf));
    while (asked.size() > 1) {
      fields.notice(
          givenBy(asked.removeLast(), fields),
          "is ignored, because the check also has " + givenBy(asked.getFirst(), fields),
          "write a separate check for each kind");
    }
  }

  private static String givenBy(CheckKindSchema kind, Fields fields) {
    return kind.selectorKeys().stream()
        .filter(key -> key.given(fields))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static void known(Fields fields) {
    for (CheckKindSchema kind : CheckKindTable.ALL) {
      kind.selectorKeys().forEach(key -> fields.known(List.of(key.name())));
      kind.more().forEach(key -> fields.known(List.of(key.name())));
    }
  }

  /** Keys of other kinds do no harm, but their author expects an effect, so a notice names them. */
  private static void noticeKeysOfOtherKinds(Fields fields, CheckKindSchema row) {
    List<DefinitionKey> others = new ArrayList<>();
    for (CheckKindSchema kind : CheckKindTable.ALL) {
      for (DefinitionKey key : kind.more()) {
        boolean own = row.more().contains(key) || row.selectorKeys().contains(key);
        if (!own && !others.contains(key) && key.given(fields)) {
          others.add(key);
          fields.noticeHarmless(key.name(), "has no effect on a check of the kind " + row.name());
        }
      }
    }
  }
}
