package io.discovery.timeline.query;

import io.discovery.localstate.explanation.AgeText;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.EventKind.Group;
import io.discovery.timeline.core.OperatorAction;
import io.discovery.timeline.query.TimelineJson.EventJson;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Puts events into words, for the command, the page, {@code why} and notifications. */
final class EventText {
  private static final int SERVICES_NAMED = 3;

  /** The notifier takes a second or two to record that a silence has begun or expired, ms. */
  private static final long LATE_MILLIS = 5_000;

  private EventText() {}

  /**
   * @param count number of the events for which it stands
   * @param first time of the first of them
   * @param worst the lowest counts after any of them
   */
  static EventJson json(Event of, int count, long first, @Nullable Counts worst) {
    Group group = of.kind().group();
    String kind = word(group);
    String time = TimelineJson.time(of.millis());
    return new EventJson(
        time,
        kind,
        group == Group.OPERATOR ? of.subject() : of.kind().label().substring(kind.length() + 1),
        status(of),
        join(
            summary(of),
            earlier(of),
            Objects.equals(worst, of.after()) ? "" : counts(", at worst ", worst)),
        details(of),
        of.node(),
        of.service(),
        group == Group.INSTANCE || group == Group.CHECK ? of.subject() : "",
        of.cause() == Cause.NONE ? "" : word(of.cause()),
        group == Group.KEY ? of.subject() : "",
        of.by(),
        of.version(),
        count,
        first == of.millis() ? time : TimelineJson.time(first));
  }

  /** A run is reported at its end, and a silence may begin while no server runs. */
  private static String earlier(Event of) {
    return switch (of.kind().group()) {
      case PUPPET ->
          of.durationMillis() < 1_000 ? "" : join("; began ", age(of.durationMillis()), " earlier");
      case OPERATOR ->
          of.durationMillis() < LATE_MILLIS
              ? ""
              : join("; that was ", age(of.durationMillis()), " earlier");
      default -> "";
    };
  }

  static String summary(Event of) {
    String node = of.node().isEmpty() ? "several machines" : of.node();
    String by = prefixed(" by ", of.by());
    String text = prefixed(": ", of.text());
    String version = of.version().isEmpty() ? "" : join(" (", of.version(), ")");
    String verb = verb(of);
    return switch (of.kind().group()) {
      case INSTANCE ->
          join(instance(of), " on ", node, " ", verb, cause(of), by, counts("; ", of.after()));
      case CHECK -> join("check", prefixed(" ", of.check()), " on ", node, " ", verb);
      case MACHINE, LEADER -> join(node, " ", verb, prefixed(", removed", by), text);
      case PUPPET -> join("Puppet on ", node, version, text.isEmpty() ? prefixed(" ", verb) : text);
      case TURN ->
          join(
              "turn of ",
              node,
              prefixed(" for ", list(of.services(), SERVICES_NAMED)),
              " ",
              verb,
              of.kind() == EventKind.TURN_STARTED ? by : "",
              text);
      case INCIDENT -> join("incident ", verb, by, text);
      case OPERATOR -> join(verb, target(of), by, text);
      case KEY -> join(key(of), " ", verb, by, text, version);
    };
  }

  /** A row for several keys has their folder as its detail. */
  private static String key(Event of) {
    return of.subject().isEmpty()
        ? "several keys" + prefixed(" below ", list(of.details(), 1))
        : of.subject();
  }

  /** Each {@code +} is compiled in place, for which {@link #summary} would need 5 MiB. */
  private static String join(String... parts) {
    return String.join("", parts);
  }

  private static String verb(Event of) {
    return switch (of.kind()) {
      case INSTANCE_ENTERED -> "entered DNS";
      case INSTANCE_LEFT -> "left DNS";
      case INSTANCE_ADDED -> "added, not yet in DNS";
      case INSTANCE_REMOVED -> "removed";
      case INSTANCE_FAILED -> "failed, kept in DNS by protect_threshold";
      case INSTANCE_RECOVERED -> "recovered";
      case CHECK_PASSING -> "passes";
      case CHECK_WARNING -> "warns";
      case CHECK_CRITICAL -> "is critical";
      case MACHINE_JOINED -> "joined";
      case MACHINE_FAILED -> "went down: its agent does not answer";
      case MACHINE_RETURNED -> "returned";
      case MACHINE_LEFT ->
          of.cause() == Cause.MACHINE ? "went down: its agent was stopped" : "left the catalog";
      case PUPPET_CHANGED -> "changed resources";
      case PUPPET_FAILED, TURN_FAILED -> "failed";
      case PUPPET_HELD -> "held changes";
      case TURN_WAITING -> "waits";
      case TURN_STARTED -> "started";
      case TURN_DONE -> "is done";
      case TURN_ENDED -> "was released or withdrawn";
      case INCIDENT_OPENED -> "opened";
      case INCIDENT_ESCALATED -> "became a total outage";
      case INCIDENT_UPDATED -> "updated";
      case INCIDENT_UNDELIVERED -> "not delivered";
      case INCIDENT_SILENCED ->
          join("silenced", prefixed(" for ", of.service()), prefixed(" on ", of.node()));
      case INCIDENT_CLOSED ->
          of.durationMillis() == 0 ? "closed" : "closed after " + age(of.durationMillis());
      case OPERATOR_ACTION -> action(of.subject());
      case LEADER_ELECTED -> "became the leader";
      case KEY_WRITTEN -> "written";
      case KEY_DELETED -> "deleted";
      case KEY_LOCKED -> "locked";
      case KEY_UNLOCKED -> "unlocked";
    };
  }

  private static String action(String label) {
    OperatorAction known = OperatorAction.of(label);
    return known == null ? label : known.phrase();
  }

  private static String target(Event of) {
    List<String> objects =
        of.details().isEmpty() && of.node().isEmpty() ? of.services() : of.details();
    return prefixed(" for ", list(objects, SERVICES_NAMED))
        + prefixed(objects.isEmpty() ? " for " : " on ", of.node());
  }

  private static String instance(Event of) {
    if (of.subject().isEmpty()) {
      return "instances" + prefixed(" of ", of.service());
    }
    return of.subject().equals(of.service())
        ? of.subject()
        : of.service() + " (" + of.subject() + ")";
  }

  private static String cause(Event of) {
    boolean ended =
        of.kind() == EventKind.INSTANCE_ENTERED
            || of.kind() == EventKind.INSTANCE_RECOVERED
            || of.kind() == EventKind.INSTANCE_ADDED;
    return switch (of.cause()) {
      case NONE -> "";
      case CHECK -> ": check" + prefixed(" ", of.check()) + (ended ? " recovered" : " failed");
      case MACHINE -> ended ? ": its machine returned" : ": its machine is down";
      case MAINTENANCE -> ended ? ": maintenance ended" : ": maintenance";
      case DRAIN -> ended ? ": drain ended" : ": drained";
      case TURN -> ended ? ": back from its turn" : ": drained for its turn";
      case ANNOUNCEMENT -> ended ? ": Puppet's run ended" : ": it waits for Puppet's run to end";
      case REGISTRATION -> ended ? ": registered" : ": deregistered";
      case PROTECTION -> ": protect_threshold " + (ended ? "applies" : "no longer applies");
      case RESTORE -> ": a snapshot was restored";
    };
  }

  private static String counts(String prefix, @Nullable Counts of) {
    return of == null ? "" : prefix + of.healthy() + " of " + of.total() + " healthy";
  }

  private static List<String> details(Event of) {
    return switch (of.kind().group()) {
      case INSTANCE, CHECK ->
          of.cause() == Cause.TURN || of.text().isEmpty() ? List.of() : List.of(of.text());
      case PUPPET, TURN -> of.details();
      case INCIDENT -> of.node().isEmpty() ? of.details() : List.of();
      case MACHINE, OPERATOR, LEADER, KEY -> List.of();
    };
  }

  private static String status(Event of) {
    return switch (of.kind()) {
      case INSTANCE_LEFT ->
          switch (of.cause()) {
            case CHECK, MACHINE, PROTECTION -> "critical";
            case MAINTENANCE, DRAIN, TURN, ANNOUNCEMENT -> "maintenance";
            case NONE, REGISTRATION, RESTORE -> "info";
          };
      case INSTANCE_FAILED,
          CHECK_CRITICAL,
          MACHINE_FAILED,
          PUPPET_FAILED,
          TURN_FAILED,
          INCIDENT_OPENED,
          INCIDENT_ESCALATED,
          INCIDENT_UNDELIVERED ->
          "critical";
      case CHECK_WARNING, PUPPET_HELD, INCIDENT_UPDATED -> "warning";
      case INSTANCE_ENTERED -> of.cause() == Cause.PROTECTION ? "warning" : "passing";
      case INSTANCE_RECOVERED, CHECK_PASSING, MACHINE_RETURNED, TURN_DONE -> "passing";
      case INCIDENT_SILENCED -> "maintenance";
      default -> "info";
    };
  }

  private static String prefixed(String prefix, String text) {
    return text.isEmpty() ? "" : prefix.concat(text);
  }

  static String list(List<String> names, int most) {
    return names.size() <= most
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, most)) + " and " + (names.size() - most) + " more";
  }

  static String age(long millis) {
    return AgeText.text(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
