package io.discovery.migration.verbs;

import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import io.discovery.command.TerminalText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the writes of one import, unless it is a dry run, and collects its report. */
final class ImportRun {
  /** Names that are listed for each reason, without -detailed. */
  private static final int NAMES_SHOWN = 5;

  private static final String DIFFERS =
      "discovery has other content, which may be newer; to replace it, add -overwrite";

  /** How an entry of Consul relates to ours. */
  enum Outcome {
    NEW,
    CHANGED,
    EQUAL,
    REFUSED;

    /** Compares the content of two entries; ours is null if there is none. */
    static <T> Outcome of(T theirs, @Nullable T ours) {
      return ours == null ? NEW : theirs.equals(ours) ? EQUAL : CHANGED;
    }
  }

  final ApiClient ours;
  private final boolean dryRun;
  private final boolean detailed;
  private final boolean overwrite;
  private final PrintWriter out;
  private final Map<String, Map<Outcome, Integer>> counts = new LinkedHashMap<>();
  private final Map<String, List<String>> omissions = new LinkedHashMap<>();
  private final Map<String, List<String>> refusals = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  ImportRun(ApiClient ours, boolean dryRun, boolean detailed, boolean overwrite, PrintWriter out) {
    this.overwrite = overwrite;
    this.ours = ours;
    this.dryRun = dryRun;
    this.detailed = detailed;
    this.out = out;
  }

  /** Adds rows to the report, so that it shows kinds without entries, too. */
  void kinds(String... kinds) {
    for (String kind : kinds) {
      counts.put(kind, new EnumMap<>(Outcome.class));
    }
  }

  /** Sends a write; returns why it was refused, or nothing. */
  String put(String path, byte[] body) {
    if (dryRun) {
      return "";
    }
    Response answer = ours.send("PUT", path, body);
    return answer.status() == 200
        ? ""
        : "status " + answer.status() + " (" + answer.text().strip() + ")";
  }

  /** The entries of a list by one of their members. */
  static <T> Map<String, T> by(Function<T, String> key, List<T> entries) {
    Map<String, T> found = new LinkedHashMap<>();
    entries.forEach(each -> found.put(key.apply(each), each));
    return found;
  }

  /**
   * Counts an entry as refused if it would replace other content, and the user has not asked for
   * that. Neither cluster tells which of the two is newer.
   */
  boolean refusesToReplace(String kind, String name, Outcome outcome) {
    return outcome == Outcome.CHANGED && !overwrite && !count(kind, name, outcome, DIFFERS);
  }

  /** Writes a new entry, and counts it. Returns whether an entry with its name is there now. */
  boolean write(String kind, String name, Outcome outcome, String path, Object body) {
    return refusesToReplace(kind, name, outcome) || replace(kind, name, outcome, path, body);
  }

  /** Like {@link #write}, where discovery has nothing of its own that could be lost. */
  boolean replace(String kind, String name, Outcome outcome, String path, Object body) {
    return count(kind, name, outcome, outcome == Outcome.EQUAL ? "" : put(path, Json.write(body)));
  }

  /**
   * Counts an entry. Returns whether it is there now.
   *
   * @param refusal empty if there was none
   */
  boolean count(String kind, String name, Outcome outcome, String refusal) {
    Outcome result = refusal.isEmpty() ? outcome : Outcome.REFUSED;
    counts.computeIfAbsent(kind, _ -> new EnumMap<>(Outcome.class)).merge(result, 1, Integer::sum);
    if (result == Outcome.REFUSED) {
      refusals.computeIfAbsent(kind + ": " + refusal, _ -> new ArrayList<>()).add(name);
    } else if (detailed && result != Outcome.EQUAL) {
      out.println(TerminalText.of(kind + ": " + name + " is " + word(result)));
    }
    return refusal.isEmpty();
  }

  /**
   * Records an entry that is left out on purpose.
   *
   * @param what the kind in the plural, and after a colon the reason
   */
  void omitted(String what, String name) {
    omitted(what, List.of(name));
  }

  void omitted(String what, List<String> names) {
    omissions.computeIfAbsent(what, _ -> new ArrayList<>()).addAll(names);
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  boolean hasRefusals() {
    return !refusals.isEmpty();
  }

  void print() {
    row("", ImportRun::word);
    counts.forEach((kind, of) -> row(kind, outcome -> of.getOrDefault(outcome, 0)));
    print("Not imported:", omissions);
    print("Refused:", refusals);
    notes.forEach(each -> out.println("\n" + each));
    if (dryRun) {
      out.println("\nThis was a dry run; nothing was written.");
    }
  }

  private void row(String kind, Function<Outcome, Object> cell) {
    out.printf("%-10s", kind);
    for (Outcome each : Outcome.values()) {
      out.printf("%9s", cell.apply(each));
    }
    out.println();
  }

  private void print(String heading, Map<String, List<String>> reasons) {
    if (!reasons.isEmpty()) {
      out.println("\n" + heading);
    }
    reasons.forEach((reason, all) -> {
      out.println(TerminalText.of("%7d  %s".formatted(all.size(), reason)));
      List<String> names = all.stream().filter(each -> !each.isEmpty()).distinct().toList();
      int shown = detailed ? names.size() : Math.min(names.size(), NAMES_SHOWN);
      String more = shown < names.size() ? ", and more (-detailed)" : "";
      if (shown > 0) {
        String listed = String.join(", ", names.subList(0, shown));
        out.println(TerminalText.of(" ".repeat(9) + listed + more));
      }
    });
  }

  private static String word(Outcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }
}
