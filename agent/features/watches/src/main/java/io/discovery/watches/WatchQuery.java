package io.discovery.watches;

import static io.discovery.api.http.PercentEncoding.encode;
import static io.discovery.api.http.PercentEncoding.encodePath;

import io.discovery.document.Diagnosis;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a watch queries.
 *
 * @param target path and query of the HTTP API
 */
public record WatchQuery(Type type, String target) {
  /** The types of watches, each with its parameters. */
  public enum Type {
    /** One key. */
    KEY("key"),
    /** All keys with a prefix. */
    KEYPREFIX("prefix"),
    /** Names of services and their tags. */
    SERVICES(),
    /** All nodes. */
    NODES(),
    /** Instances of a service with their health. */
    SERVICE("service", "tag", "passingonly"),
    /** Checks of a service, or in a state. */
    CHECKS("service", "state"),
    /** User events. */
    EVENT("name");

    /** Separated by spaces. */
    private final String parameters;

    Type(String... parameters) {
      this.parameters = String.join(" ", parameters);
    }

    private List<String> parameters() {
      return List.of(parameters.split(" ", -1));
    }

    /** The name as users write it. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The parameters do not describe a valid watch. */
  public static final class InvalidWatch extends Exception {
    private static final long serialVersionUID = 1L;
    final Diagnosis diagnosis;

    InvalidWatch(String reason, String remedy) {
      super(reason + "; " + remedy);
      diagnosis = new Diagnosis(reason, remedy);
    }
  }

  /** Parameters that any type may have. */
  private static final Set<String> COMMON = Set.of("stale", "datacenter");

  /** All parameters of all types, without {@code type}. */
  public static Set<String> parameters() {
    return Stream.concat(
            COMMON.stream(), Stream.of(Type.values()).flatMap(each -> each.parameters().stream()))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Builds the query from the parameters of a watch.
   *
   * @param given parameters by name; one without a value was not given
   * @throws InvalidWatch if the parameters are not valid
   */
  public static WatchQuery of(String type, Map<String, List<String>> given) throws InvalidWatch {
    Type found = type(type);
    for (Map.Entry<String, List<String>> each : given.entrySet()) {
      String name = each.getKey();
      if (!each.getValue().isEmpty()
          && !COMMON.contains(name)
          && !found.parameters().contains(name)) {
        throw new InvalidWatch(
            "a watch of type \"" + found.text() + "\" has no parameter \"" + name + "\"",
            "remove it");
      }
    }
    String common =
        (isTrue(given, "stale") ? "&stale=" : "") + query("dc", one(given, "datacenter"));
    String path =
        switch (found) {
          case KEY -> "/v1/kv/" + encodePath(required(found, given, "key")) + "?";
          case KEYPREFIX -> "/v1/kv/" + encodePath(required(found, given, "prefix")) + "?recurse=";
          case SERVICES -> "/v1/catalog/services?";
          case NODES -> "/v1/catalog/nodes?";
          case SERVICE ->
              "/v1/health/service/"
                  + encode(required(found, given, "service"))
                  + "?"
                  + (isTrue(given, "passingonly") ? "&passing=1" : "")
                  + given.getOrDefault("tag", List.of()).stream()
                      .map(tag -> query("tag", tag))
                      .collect(Collectors.joining());
          case CHECKS -> checks(one(given, "service"), one(given, "state"));
          case EVENT -> "/v1/event/list?" + query("name", one(given, "name"));
        };
    return new WatchQuery(found, (path + common).replace("?&", "?"));
  }

  private static Type type(String name) throws InvalidWatch {
    for (Type each : Type.values()) {
      if (each.text().equals(name)) {
        return each;
      }
    }
    String all = Stream.of(Type.values()).map(Type::text).collect(Collectors.joining(", "));
    throw new InvalidWatch(
        name.isEmpty() ? "Watch type must be specified" : "Unsupported watch type: " + name,
        "write one of " + all);
  }

  private static String checks(String service, String state) throws InvalidWatch {
    if (!service.isEmpty() && !state.isEmpty()) {
      throw new InvalidWatch("Cannot specify service and state", "choose one");
    }
    return service.isEmpty()
        ? "/v1/health/state/" + encode(state.isEmpty() ? "any" : state) + "?"
        : "/v1/health/checks/" + encode(service) + "?";
  }

  private static String required(Type type, Map<String, List<String>> given, String name)
      throws InvalidWatch {
    String value = one(given, name);
    if (value.isEmpty()) {
      throw new InvalidWatch(
          "a watch of type \"" + type.text() + "\" needs the parameter \"" + name + "\"",
          "add that parameter");
    }
    return value;
  }

  private static String one(Map<String, List<String>> given, String name) {
    return String.join("", given.getOrDefault(name, List.of()));
  }

  private static boolean isTrue(Map<String, List<String>> given, String name) {
    return one(given, name).equals("true");
  }

  private static String query(String name, String value) {
    return value.isEmpty() ? "" : "&" + name + "=" + encode(value);
  }

  /** The request with further parameters. */
  public String with(String parameters) {
    return target + (target.endsWith("?") ? "" : "&") + parameters;
  }

  /**
   * The part of a response that a handler gets, in JSON. As in Consul, this is the entry itself for
   * a key, and {@code null} if the data does not exist.
   */
  public String shown(int status, byte[] body) {
    if (status == 404) {
      return "null";
    }
    String text = new String(body, StandardCharsets.UTF_8).strip();
    return type == Type.KEY ? text.substring(1, text.length() - 1).strip() : text;
  }
}
