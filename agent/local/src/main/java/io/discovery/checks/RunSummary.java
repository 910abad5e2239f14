package io.discovery.checks;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The last run according to Puppet's {@code last_run_summary.yaml} ({@code raw_summary} in its
 * {@code transaction/report.rb}: sections of scalars, the same in Puppet 7 and 8 and OpenVox 9).
 *
 * <p>After a run without a catalog (it could not be compiled or fetched, or {@code prerun_command}
 * failed) the file has all sections, but only zeros in them. A catalog always has resources, at
 * least Puppet's own schedules.
 *
 * <p>Other failures are only in the report of the run. The package's script {@code puppet-state}
 * adds them to its copy of the summary, as the section {@code report}.
 *
 * @param lastRun when the run ended, seconds since the epoch
 * @param seconds how long it took, rounded up; 0 if that is unknown
 * @param resources how many the catalog had; 0: there was no catalog
 * @param held whether guarded changes wait for the machine's turn, a metric of the Puppet module
 * @param report null if the run wrote none, or if the summary is Puppet's own file
 */
record RunSummary(
    long lastRun,
    long seconds,
    long resources,
    long failed,
    long failedToRestart,
    long changed,
    long failedEvents,
    long noopEvents,
    String configVersion,
    String environment,
    boolean held,
    @Nullable Report report) {
  /** Deepest nesting that is read. A summary has two levels; later versions may have more. */
  private static final int MAX_DEPTH = 8;

  /** Longest number that is read, digits; it fits into a long. */
  private static final int MAX_DIGITS = 18;

  /**
   * What the report says about the run.
   *
   * @param failed whether its {@code status} is {@code failed}
   * @param aborted whether Puppet stopped before the end of the catalog
   * @param noop whether the whole run was in noop mode
   * @param cachedCatalogStatus {@code not_used}, {@code explicitly_requested} or {@code on_failure}
   */
  record Report(
      boolean failed,
      boolean aborted,
      boolean postrunFailed,
      boolean noop,
      String cachedCatalogStatus) {}

  /** The text is not a summary. The message is for users and quotes nothing of the text. */
  static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    private Malformed(String why) {
      super(why, null, false, false);
    }
  }

  /**
   * Reads a summary from the parser's events. No object is built from the text, so the text cannot
   * have any object built.
   */
  static RunSummary read(String text) throws Malformed {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(text.length() + 1);
    try {
      return new SummaryReader(new ParserImpl(new StreamReader(text), options)).summary();
    } catch (YAMLException e) {
      throw new Malformed("it is not YAML");
    }
  }

  /** Reads one text. */
  private static final class SummaryReader {
    private final Parser events;
    private final Map<String, String> scalars = new HashMap<>();
    private final Set<String> sections = new HashSet<>();

    SummaryReader(Parser events) {
      this.events = events;
    }

    RunSummary summary() throws Malformed {
      expect(Event.ID.StreamStart, "it is not YAML");
      expect(Event.ID.DocumentStart, "it is empty");
      Event top = next();
      if (!(top instanceof MappingStartEvent)) {
        throw new Malformed("it has no sections");
      }
      section("", 1);
      expect(Event.ID.DocumentEnd, "it is not one document");
      expect(Event.ID.StreamEnd, "it contains more than one YAML document");
      Long lastRun = number("time.last_run");
      if (lastRun == null) {
        throw new Malformed("it lacks the time of the run (time.last_run)");
      }
      boolean complete = sections.contains("resources") && sections.contains("events");
      return new RunSummary(
          lastRun,
          seconds(),
          complete ? count("resources.total") : 0,
          count("resources.failed"),
          count("resources.failed_to_restart"),
          count("resources.changed"),
          count("events.failure"),
          count("events.noop"),
          scalars.getOrDefault("version.config", "").strip(),
          scalars.getOrDefault("application.converged_environment", ""),
          count("discovery.held") > 0,
          sections.contains("report") ? report() : null);
    }

    private long seconds() {
      try {
        return Math.max(
            0, (int) Math.ceil(Double.parseDouble(scalars.getOrDefault("time.total", "0"))));
      } catch (NumberFormatException e) {
        return 0;
      }
    }

    private Report report() {
      return new Report(
          "failed".equals(scalars.get("report.status")),
          "false".equals(scalars.get("report.transaction_completed")),
          "failed".equals(scalars.get("report.postrun_command")),
          "true".equals(scalars.get("report.noop")),
          scalars.getOrDefault("report.cached_catalog_status", "not_used"));
    }

    private void expect(Event.ID id, String otherwise) throws Malformed {
      if (!next().is(id)) {
        throw new Malformed(otherwise);
      }
    }

    private Event next() throws Malformed {
      @Nullable Event event = events.getEvent();
      if (event == null) {
        throw new Malformed("it ends early");
      }
      boolean tagged =
          (event instanceof ScalarEvent scalar && scalar.getTag() != null)
              || (event instanceof MappingStartEvent mapping && mapping.getTag() != null);
      boolean anchored = event instanceof NodeEvent node && node.getAnchor() != null;
      if (tagged || anchored || event instanceof AliasEvent) {
        throw new Malformed("it has YAML tags, anchors or aliases, which Puppet never writes");
      }
      return event;
    }

    /** Reads the keys and values up to the end of a mapping that has begun. */
    private void section(String path, int depth) throws Malformed {
      for (Event key = next(); !key.is(Event.ID.MappingEnd); key = next()) {
        if (!(key instanceof ScalarEvent name)) {
          throw new Malformed("a key is not a scalar");
        }
        String at = path.isEmpty() ? name.getValue() : path + "." + name.getValue();
        switch (next()) {
          case ScalarEvent value -> {
            if (scalars.put(at, value.getValue()) != null) {
              throw new Malformed("a key occurs twice");
            }
          }
          case MappingStartEvent _ when depth < MAX_DEPTH -> {
            if (!sections.add(at)) {
              throw new Malformed("a section occurs twice");
            }
            section(at, depth + 1);
          }
          default -> throw new Malformed("a section contains a value that is not a scalar");
        }
      }
    }

    private long count(String key) throws Malformed {
      Long number = number(key);
      return number == null ? 0 : number;
    }

    /** A whole number, or null if the key is absent or has no value. */
    private @Nullable Long number(String key) throws Malformed {
      String text = scalars.getOrDefault(key, "");
      for (int i = 0; i < text.length(); i++) {
        if (text.charAt(i) < '0' || text.charAt(i) > '9' || i == MAX_DIGITS) {
          throw new Malformed(key + " is not a whole number");
        }
      }
      return text.isEmpty() ? null : Long.valueOf(text);
    }
  }
}
