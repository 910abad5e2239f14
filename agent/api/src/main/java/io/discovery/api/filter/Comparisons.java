package io.discovery.api.filter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the comparisons of one expression against the fields of the elements. */
final class Comparisons {
  private final Field elements;
  private final Runnable budget;
  private final Set<String> selected = new HashSet<>();

  /**
   * One side of a comparison.
   *
   * @param written as the expression has it
   * @param text its meaning as a value
   * @param path its meaning as a selector; empty if it can only be a value
   */
  record Operand(String written, String text, List<String> path) {
    /** The other side of a test for emptiness. */
    static final Operand NONE = new Operand("", "", List.of());
  }

  /**
   * @param budget see {@link Filter#of}
   */
  Comparisons(Field elements, Runnable budget) {
    this.elements = elements;
    this.budget = budget;
  }

  /** The first names of all selectors so far. */
  Set<String> selected() {
    return Set.copyOf(selected);
  }

  Condition of(Operand selector, Operator operator, boolean negated, Operand value)
      throws FilterException {
    Field field = find(selector.path());
    if (field == null) {
      throw new FilterException(whyNoSelector(selector, value));
    }
    if (!field.operators().contains(operator)) {
      throw new FilterException(
          "\"%s\" does not support this operator (%s): %s"
              .formatted(selector.written(), operator.words(), usage(selector, field, operator)));
    }
    String operand = field.operand(value.text());
    if (operand == null) {
      throw new FilterException(
          "\"%s\" cannot be \"%s\": write %s"
              .formatted(
                  selector.written(),
                  value.text(),
                  field == Field.Simple.FLAG ? "true or false" : "a whole number"));
    }
    selected.add(selector.path().getFirst());
    return new Condition.Match(
        elements, selector.path(), operator, operator.test(operand, budget), negated);
  }

  /** Explains a word with characters that a name must not have; its beginning tells its purpose. */
  String whyNoName(String word) {
    List<String> names = List.of(word.split("\\.", -1));
    int known = knownNames(names.subList(0, names.size() - 1));
    Field field = find(names.subList(0, known));
    String parent = String.join(".", names.subList(0, known));
    if (field instanceof Field.Keys) {
      return "the key in %s has special characters: write %s[\"%s\"]"
          .formatted(word, parent, names.get(known));
    }
    if (field != null) {
      return "Selector \"%s\" is not valid: %s".formatted(word, example(parent, field));
    }
    return "%1$s needs quotation marks: write \"%1$s\"".formatted(word);
  }

  /** The length of the path's longest beginning that is a selector. */
  private int knownNames(List<String> path) {
    int known = 0;
    while (known < path.size() && find(path.subList(0, known + 1)) != null) {
      known++;
    }
    return known;
  }

  private @Nullable Field find(List<String> path) {
    Field field = path.isEmpty() ? null : elements;
    for (String name : path) {
      field = field == null ? null : field.child(name);
    }
    return field;
  }

  private String whyNoSelector(Operand selector, Operand value) {
    List<String> path = selector.path();
    if (find(value.path()) != null) {
      return "the operands are in the wrong order: swap %s and %s"
          .formatted(selector.written(), value.written());
    }
    if (path.isEmpty()) {
      return find(List.of(selector.text().split("\\.", -1))) != null
          ? "%s is quoted, so it is read as a value: write the selector without quotation marks"
              .formatted(selector.written())
          : "%s is a value, but a selector is expected there: write one of %s"
              .formatted(selector.written(), String.join(", ", elements.childNames()));
    }
    return "Selector \"%s\" is not valid: %s".formatted(selector.written(), remedy(path));
  }

  private String remedy(List<String> path) {
    int known = knownNames(path);
    Field field = Objects.requireNonNullElse(find(path.subList(0, known)), elements);
    List<String> similar = new ArrayList<>();
    collectSimilar(elements, "", path, similar);
    if (!similar.isEmpty()) {
      return "on this endpoint it is spelled " + String.join(" or ", similar);
    }
    String parent = String.join(".", path.subList(0, known));
    return field.childNames().isEmpty()
        ? "%s has no subfields; %s".formatted(parent, example(parent, field))
        : "replace \"%s\" with one of %s"
            .formatted(path.get(known), String.join(", ", field.childNames()));
  }

  /**
   * Finds the selectors that differ from the path only in dots and letter case. Some routes have
   * {@code ServiceTags} where others have {@code Service.Tags}.
   */
  private static void collectSimilar(Field of, String prefix, List<String> path, List<String> to) {
    for (String name : of.childNames()) {
      Field child = of.child(name);
      String letters = folded(prefix + name);
      if (letters.equals(folded(String.join("", path)))) {
        to.add(prefix + name);
      } else if (child instanceof Field.Keys
          && letters.equals(folded(String.join("", path.subList(0, path.size() - 1))))) {
        to.add("%s%s[\"%s\"]".formatted(prefix, name, path.getLast()));
      } else if (child != null) {
        collectSimilar(child, prefix + name + ".", path, to);
      }
    }
  }

  private static String folded(String selector) {
    return selector.replace(".", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  private static String usage(Operand selector, Field field, Operator tried) {
    return field == Field.Simple.TEXT && tried == Operator.EMPTY
        ? "the field is a string; write %1$s == \"\" or %1$s != \"\"".formatted(selector.written())
        : example(selector.written(), field);
  }

  private static String example(String selector, Field field) {
    if (!field.childNames().isEmpty()) {
      return "compare one of its fields: " + String.join(", ", field.childNames());
    }
    return switch (field) {
      case Field.Keys _ ->
          "the field is a map; write `\"KEY\" in %1$s`, or compare %1$s[\"KEY\"]"
              .formatted(selector);
      case Field.Many _ -> "the field is a list; write `\"VALUE\" in %s`".formatted(selector);
      case Field.Simple.NUMBER -> "the field is a number; write %s == NUMBER".formatted(selector);
      case Field.Simple.FLAG -> "the field is a boolean; write %s == true".formatted(selector);
      default -> "the field is a string; write %s == \"VALUE\"".formatted(selector);
    };
  }
}
