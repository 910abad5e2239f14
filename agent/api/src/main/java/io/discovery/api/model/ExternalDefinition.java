package io.discovery.api.model;

import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.document.DocumentException;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The field {@code Definition} of a check that is registered through the catalog. No agent runs
 * such a check; a monitor such as consul-esm reads the definition, runs it and writes the result.
 *
 * <p>The definition is stored in one canonical form, without empty values. A monitor sends it back
 * with every result, and that must not count as a change. Only clients that may write the node get
 * its secrets.
 */
public final class ExternalDefinition {
  /** Longest definition, bytes. Every answer with the check repeats it. */
  public static final int MAX_BYTES = 64 << 10;

  private static final String KEY = "Definition";

  private static final List<String> TEXTS =
      List.of(
          "HTTP",
          "Method",
          "Body",
          "TLSServerName",
          "TCP",
          "UDP",
          "GRPC",
          "H2PING",
          "OSService",
          "DockerContainerID",
          "Shell",
          "AliasNode",
          "AliasService");

  private static final List<String> FLAGS =
      List.of("TLSSkipVerify", "DisableRedirects", "TCPUseTLS", "GRPCUseTLS", "H2PingUseTLS");

  private static final List<String> TIMES =
      List.of("Interval", "Timeout", "DeregisterCriticalServiceAfter");

  /** Most definitions have none of these, and are answered as they are stored. */
  private static final List<String> SIGNS_OF_SECRETS =
      List.of("@", "?", "\"Header\"", "\"Body\"", "\"ScriptArgs\"");

  /** {@link Secret#HIDDEN} as {@link Json} writes it. */
  private static final String HIDDEN_IN_JSON = "\\u003chidden\\u003e";

  private ExternalDefinition() {}

  /** The definition in the fields of a check, as {@link Check#externalDefinition}. */
  public static String read(Fields check) {
    Fields given = check.child(KEY);
    if (given == null) {
      return "";
    }
    byte[] json = json(given, /* withSecrets= */ true);
    if (json.length > MAX_BYTES) {
      check.refuse(KEY, "has " + json.length + " bytes", "write at most " + MAX_BYTES);
    }
    String text = new String(json, StandardCharsets.UTF_8);
    if (text.contains(HIDDEN_IN_JSON)) {
      check.refuse(
          KEY,
          "contains the placeholder " + Secret.HIDDEN + " instead of a secret",
          "send the real secret; /v1/health/node/NODE shows it if you have write permission on the"
              + " node");
    }
    return text.equals("{}") ? "" : text;
  }

  /** The type that Consul derives from the definition of a check; empty if that is incomplete. */
  public static String type(Fields check) {
    if (!(check.raw(KEY) instanceof Value.Obj object)) {
      return "";
    }
    // The problems are those that read reports.
    Fields given = Fields.of(object, new Problems(KEY));
    boolean periodic = !timeOrAlias(given, "Interval").isZero();
    boolean script = !given.textList("ScriptArgs").isEmpty();
    Predicate<String> has = key -> !given.text(key, "").isEmpty();
    return Stream.of(
            Map.entry("grpc", periodic && has.test("GRPC")),
            Map.entry("http", periodic && has.test("HTTP")),
            Map.entry("ttl", !time(given, "TTL").isZero()),
            Map.entry("tcp", periodic && has.test("TCP")),
            Map.entry("udp", periodic && has.test("UDP")),
            Map.entry("alias", has.test("AliasNode") || has.test("AliasService")),
            Map.entry("docker", periodic && script && has.test("DockerContainerID")),
            Map.entry("script", script),
            Map.entry("h2ping", periodic && has.test("H2PING")),
            Map.entry("os_service", periodic && has.test("OSService")))
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /** A stored definition without login, query, values of headers, body and arguments. */
  public static String withoutSecrets(String stored) {
    if (SIGNS_OF_SECRETS.stream().noneMatch(stored::contains)) {
      return stored;
    }
    try {
      Value.Obj object = JsonDocument.readObject(KEY, stored.getBytes(StandardCharsets.UTF_8));
      byte[] json = json(Fields.of(object, new Problems(KEY)), /* withSecrets= */ false);
      return new String(json, StandardCharsets.UTF_8);
    } catch (DocumentException e) {
      return "{}"; // a snapshot may contain any text
    }
  }

  private static String hidden(String key, String text) {
    return switch (key) {
      case "HTTP" ->
          text.replaceFirst("(?s)\\?.*", "?" + Secret.HIDDEN)
              .replaceFirst("^([^/]*//)?[^/]*@", "$1" + Secret.HIDDEN + "@");
      case "Body" -> Secret.HIDDEN;
      default -> text;
    };
  }

  private static byte[] json(Fields given, boolean withSecrets) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (String key : TIMES) {
      Duration time = timeOrAlias(given, key);
      members.put(key, time.isZero() ? "" : Durations.format(time));
    }
    for (String key : TEXTS) {
      String text = SecretFields.text(given, key).reveal();
      members.put(key, withSecrets || text.isEmpty() ? text : hidden(key, text));
    }
    FLAGS.forEach(key -> members.put(key, given.bool(key, false)));
    Map<String, List<String>> header =
        new LinkedHashMap<>(SecretFields.headers(given, "Header").reveal());
    header.replaceAll((_, values) -> withSecrets ? values : List.of(Secret.HIDDEN));
    members.put("Header", header);
    CommandLine command = SecretFields.commandLine(given, "ScriptArgs");
    if (!command.isEmpty()) {
      members.put(
          "ScriptArgs", withSecrets ? command.reveal() : List.of(command.program(), Secret.HIDDEN));
    }
    // Unlike the other durations, Consul answers this one as a number.
    members.put("TTL", time(given, "TTL").toNanos());
    members.put("OutputMaxSize", given.integer("OutputMaxSize", 0, 0, Integer.MAX_VALUE));
    members.values().removeAll(List.of("", false, 0L, Map.of()));
    return Json.write(members);
  }

  /** Some versions of Go's client send {@code IntervalDuration} in place of {@code Interval}. */
  private static Duration timeOrAlias(Fields given, String key) {
    Duration time = time(given, key);
    return time.isZero() ? time(given, key + "Duration") : time;
  }

  /** A number is in nanoseconds here, as Go's clients encode a duration. */
  public static Duration time(Fields given, String key) {
    return switch (given.raw(key)) {
      case Value.Num _ -> Duration.ofNanos(given.integer(key, 0, 0, Durations.LONGEST.toNanos()));
      case Value.Text text when text.text().isEmpty() -> Duration.ZERO;
      case null, default -> given.duration(key, Duration.ZERO);
    };
  }
}
