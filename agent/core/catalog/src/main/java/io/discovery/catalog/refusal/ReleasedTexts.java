package io.discovery.catalog.refusal;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads facts that the catalog stores only as English text. Stored data outlasts an upgrade, so the
 * texts never change.
 */
public final class ReleasedTexts {
  /** The output of {@code serfHealth} for an agent that stays although gossip has given it up. */
  public static final String WITHOUT_GOSSIP =
      "Agent reaches the servers, but gossip does not reach it";

  /** The name of the marker of a mirrored node that has a Consul agent. */
  public static final String MIRRORED_AGENT = "Mirrored from a Consul agent";

  /** Precedes the time in the notes of a marker whose entry is out of date. */
  public static final String NOT_UPDATED = "Not updated since ";

  /** Precedes the machines at the end of the summary of a risk's incident. */
  public static final String REPORTED_BY = ", reported by ";

  /** Ends the summary of the incident of a failed turn. */
  public static final String TURN_FAILED = " has failed";

  /** Begins the output of a check without a report in time. These are also Consul's words. */
  public static final String TTL_EXPIRED = "TTL expired";

  /** Ends the names at the beginning of the output of a risk. */
  public static final String AFTER_NAMES = ": ";

  private static final String BY = " by ";
  private static final String UNTIL = " until ";

  private ReleasedTexts() {}

  /** Whether a leader of 0.4.0 has kept the agent with this output of {@code serfHealth}. */
  public static boolean isWithoutGossip(String output) {
    return output.equals(WITHOUT_GOSSIP);
  }

  /** The end in the output of a maintenance or a weight, ms since the epoch. */
  public static OptionalLong endOfDecision(String output) {
    int at = output.endsWith("Z") ? output.lastIndexOf(UNTIL) : -1;
    return at < 0 ? OptionalLong.empty() : millis(output.substring(at + UNTIL.length()));
  }

  /** Whether the output of a check of weight is that of a drain. */
  public static boolean isDrain(String output) {
    return output.startsWith("drained ");
  }

  /** The author in the output of a maintenance or a weight; empty if it names none. */
  public static String authorOfDecision(String output) {
    int by = output.indexOf(BY);
    int end = output.lastIndexOf(UNTIL);
    return by < 0 || end < by + BY.length() ? "" : output.substring(by + BY.length(), end);
  }

  /** The names of what is broken, with which the output of a risk begins; empty without any. */
  public static String namesOfRisk(String output) {
    return output.substring(0, Math.max(0, output.indexOf(AFTER_NAMES)));
  }

  /** Whether the stored summary of a risk's incident has all names of the present one. */
  public static boolean namesAll(String stored, String present) {
    return words(stored).containsAll(words(present));
  }

  private static List<String> words(String summary) {
    return List.of(summary.split("[ ,()]+", 0));
  }

  /** A refusal of a server or the output of a check, up to the semicolon before its remedy. */
  public static String causeOf(String text) {
    return text.split("; ", 2)[0];
  }

  /** The remedy in such a text, or else the given one. */
  public static String remedyOf(String text, String otherwise) {
    String[] parts = text.split("; ", 2);
    return parts.length > 1 ? parts[1] : otherwise;
  }

  /** Whether the output of a TTL check, which an earlier agent may have stored, is its expiry. */
  public static boolean isTtlExpired(String output) {
    return output.startsWith(TTL_EXPIRED);
  }

  /** Whether the marker with this name is that of a node with a Consul agent. */
  public static boolean isMirroredAgent(String name) {
    return name.equals(MIRRORED_AGENT);
  }

  /** The time in the notes of a mirror's marker, ms since the epoch. */
  public static OptionalLong notUpdatedSince(String notes) {
    return notes.startsWith(NOT_UPDATED)
        ? millis(notes.substring(NOT_UPDATED.length()))
        : OptionalLong.empty();
  }

  /** The machines that the summary of a risk's incident names. */
  public static List<String> reporters(String summary) {
    int at = summary.lastIndexOf(REPORTED_BY);
    return at < 0
        ? List.of()
        : List.of(
            summary
                .substring(at + REPORTED_BY.length())
                .replaceFirst(",? and \\d+ more$", "")
                .split(", ", -1));
  }

  /** Whether the summary of a rollout's incident reports a failure. */
  public static boolean isFailedTurn(String summary) {
    return summary.endsWith(TURN_FAILED);
  }

  /** A problem in a status file of the root helper up to a command's output; empty without one. */
  public static Optional<String> beforeCommandOutput(String problem) {
    Matcher failed = Pattern.compile("(?s)^.*? with status \\d+(?=:)").matcher(problem);
    return failed.find() ? Optional.of(failed.group()) : Optional.empty();
  }

  private static OptionalLong millis(String time) {
    try {
      return OptionalLong.of(Instant.parse(time).toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException _) {
      // Any client of the catalog can write such a check.
      return OptionalLong.empty();
    }
  }
}
