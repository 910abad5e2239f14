package io.discovery.api.catalog;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.HttpProblem;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.sessions.Session;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads the body of {@code /v1/session/create}, which may be empty because everything has a
 * default.
 *
 * @param node node of a session that names none
 */
record SessionBody(String datacenter, String node, Duration shortestTtl) {
  private static final Duration LOCK_DELAY = Duration.ofSeconds(15);

  /**
   * Smallest number that is interpreted as nanoseconds; smaller ones are seconds, because clients
   * write {@code 15}. Consul's threshold.
   */
  private static final long MIN_NANOS = 1000;

  /** The session in the body, with a new id; refuses with {@link HttpProblem}. */
  Session read(byte[] body) {
    return BodyProblems.read(
        BodyProblems.orEmpty(body),
        BodyProblems::undecoded,
        BodyProblems::undecoded,
        this::session);
  }

  private Session session(Fields fields) {
    BodyProblems.requireDatacenter(fields.text("Datacenter", ""), datacenter);
    Checks checks = Checks.of(fields);
    Duration lockDelay = lockDelay(fields);
    String name = bounded(fields, "Name", "");
    String on = bounded(fields, "Node", node);
    String ttlText = bounded(fields, "TTL", "");
    String behavior = bounded(fields, "Behavior", "");
    if (!fields.problems().none()) {
      throw BodyProblems.undecoded(fields.problems().all());
    }
    if (on.isEmpty()) {
      throw HttpProblem.asConsul("Must provide Node: write the node's name, or omit \"Node\"");
    }
    Duration ttl = ttl(ttlText);
    return new Session(
        UUID.randomUUID().toString(),
        name,
        on,
        checks.ofNode,
        checks.ofServices,
        checks.unsorted,
        lockDelay,
        behavior(behavior),
        ttl.isZero() || Character.isLetter(ttlText.charAt(ttlText.length() - 1))
            ? ttlText
            : Durations.format(ttl),
        ttl);
  }

  private static String bounded(Fields fields, String key, String fallback) {
    String text = fields.text(key, fallback);
    BodyProblems.checkName(fields, key, text);
    return text;
  }

  private static Session.Behavior behavior(String given) {
    if (given.isEmpty()) {
      return Session.Behavior.RELEASE;
    }
    return Session.Behavior.ofWireName(given)
        .orElseThrow(() ->
            HttpProblem.asConsul(
                "Invalid Behavior setting '" + given + "': write \"release\" or \"delete\""));
  }

  private Duration ttl(String text) {
    if (text.isEmpty()) {
      return Duration.ZERO;
    }
    Duration ttl =
        Durations.parse(text)
            .orElseThrow(() ->
                HttpProblem.asConsul(
                    "Session TTL '" + text + "' invalid: invalid duration; write 15s or 5m"));
    if (!ttl.isZero() && (ttl.compareTo(shortestTtl) < 0 || ttl.compareTo(Session.MAX_TTL) > 0)) {
      throw HttpProblem.asConsul(
          "Invalid Session TTL '%d', must be between [%s=%s]"
              .formatted(
                  ttl.toNanos(), Durations.format(shortestTtl), Durations.format(Session.MAX_TTL)));
    }
    return ttl;
  }

  private static Duration lockDelay(Fields fields) {
    Optional<Duration> given =
        switch (fields.raw("LockDelay")) {
          case null -> Optional.of(LOCK_DELAY);
          case Value.Num number -> nanos(number.digits());
          case Value.Text text -> Durations.parse(text.text());
          case Value.Bool _, Value.Arr _, Value.Obj _, Value.Null _ -> Optional.empty();
        };
    if (given.isEmpty()) {
      fields.refuse(
          "LockDelay",
          "invalid duration",
          "write a duration such as \"15s\". A plain number below 1000 means seconds; any other"
              + " means nanoseconds");
      return LOCK_DELAY;
    }
    Duration delay = given.get();
    return delay.toNanos() < MIN_NANOS ? delay.multipliedBy(1_000_000_000) : delay;
  }

  /** Interprets a number as nanoseconds; see {@link #MIN_NANOS}. */
  private static Optional<Duration> nanos(String digits) {
    BigDecimal number = new BigDecimal(digits);
    if (number.signum() < 0
        || number.compareTo(BigDecimal.valueOf(Durations.LONGEST.toNanos())) > 0) {
      return Optional.empty();
    }
    return Optional.of(Duration.ofNanos(number.longValue()));
  }

  /**
   * The checks that a session is bound to. Clients name them in one of two ways. An empty list in
   * either way, or null, means that the session is bound to no check.
   */
  private record Checks(List<String> ofNode, List<String> ofServices, List<String> unsorted) {
    static Checks of(Fields fields) {
      List<String> unsorted = ids(fields, "Checks", fields.textList("Checks"));
      List<String> ofNode =
          fields.mentions("NodeChecks")
              ? ids(fields, "NodeChecks", fields.textList("NodeChecks"))
              : List.of(Check.SERF_HEALTH);
      List<String> ofServices =
          ids(
              fields,
              "ServiceChecks",
              fields.children("ServiceChecks").stream().map(Checks::ofService).toList());
      if (fields.mentions("Checks") && unsorted.isEmpty()) {
        return new Checks(List.of(), ofServices, List.of());
      }
      boolean isDefault = unsorted.equals(List.of(Check.SERF_HEALTH));
      return new Checks(ofNode, ofServices, isDefault || ofNode.isEmpty() ? List.of() : unsorted);
    }

    private static String ofService(Fields check) {
      if (!List.of("", "default").contains(check.text("Namespace", ""))) {
        check.refuse("Namespace", "namespaces are not supported", "leave it out");
      }
      return check.text("ID", "");
    }

    private static List<String> ids(Fields fields, String key, List<String> ids) {
      if (ids.size() > Session.MAX_CHECKS) {
        fields.refuse(key, "names " + ids.size() + " checks", "name at most " + Session.MAX_CHECKS);
        return List.of();
      }
      ids.forEach(id -> BodyProblems.checkName(fields, key, id));
      return ids;
    }
  }
}
