package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** One generated input: its source of randomness, its description, and the differences it shows. */
public final class Case {
  /** Stands for a member that one of two answers lacks. */
  private static final Json ABSENT = new Json("absent");

  /** Two clusters never agree on these, so only whether they are zero is compared. */
  private static final Set<String> INDEXES = Set.of("CreateIndex", "ModifyIndex");

  private final RandomGenerator random;
  private final Set<String> traits = new LinkedHashSet<>();
  private final Set<String> generatedMembers = new LinkedHashSet<>(INDEXES);
  private final List<String> inputs = new ArrayList<>();
  private final List<Difference> differences = new ArrayList<>();
  private String request = "";

  /**
   * One difference, in the terms of the table's columns.
   *
   * @param traits what is special about the input
   * @param part what differs, such as {@code status} or {@code [].Service.Port}
   */
  public record Difference(
      String request, List<String> traits, String part, String consul, String ours) {}

  /** The answers of both servers to one request. */
  public record Replies(Http.Reply consul, Http.Reply ours) {
    /** Returns whether both have the status 200. */
    public boolean succeeded() {
      return consul.status() == 200 && ours.status() == 200;
    }
  }

  /** Creates the case of a seed. */
  public Case(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns the only source of randomness that a generator may use. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns one of the choices. */
  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns one of the texts. */
  public String oneOf(String... choices) {
    return oneOf(List.of(choices));
  }

  /** Returns true in this percentage of the calls. */
  public boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Names what is compared from now on, such as {@code PUT /v1/kv/KEY} or {@code DNS SRV}. */
  public void request(String name) {
    request = name;
  }

  /** Notes a property of the input, which the table's column "with" can name. */
  public void trait(String trait) {
    traits.add(trait);
  }

  /** Notes a part of the input for the report of a failure. */
  public void input(String text) {
    inputs.add(text);
  }

  /** Names members whose values each server generates. Only whether they are empty is compared. */
  public void generatedMembers(String... names) {
    generatedMembers.addAll(List.of(names));
  }

  /** Sends a request to both servers, without comparing the answers. */
  public Replies send(Peers peers, String method, String path, String body) throws IOException {
    input((method + " " + path + " " + body).strip());
    return new Replies(
        peers.consul().http().send(method, path, body),
        peers.ours().http().send(method, path, body));
  }

  /** Sends a request to both servers, and compares the answers. */
  public Replies exchange(Peers peers, String method, String path, String body) throws IOException {
    Replies replies = send(peers, method, path, body);
    compare(replies);
    return replies;
  }

  /** Compares the statuses, and if they are equal, the bodies other than the texts of errors. */
  public void compare(Replies replies) {
    Http.Reply consul = replies.consul();
    Http.Reply ours = replies.ours();
    if (consul.status() != ours.status()) {
      input("Consul: " + consul.body().strip() + "\n  discovery: " + ours.body().strip());
      compare("status", String.valueOf(consul.status()), String.valueOf(ours.status()));
    } else if (isJson(consul) && isJson(ours)) {
      compare("", consul.json(), ours.json());
    } else if (consul.status() == 200 || isJson(consul)) {
      compare("body", consul.body().strip(), ours.body().strip());
    }
  }

  private static boolean isJson(Http.Reply reply) {
    return !reply.body().isBlank()
        && reply.headers().firstValue("Content-Type").orElse("").startsWith("application/json");
  }

  /** Compares two texts. */
  public void compare(String part, String consul, String ours) {
    if (!consul.equals(ours)) {
      differences.add(new Difference(request, List.copyOf(traits), part, consul, ours));
    }
  }

  /** Compares two values member by member and element by element. */
  public void compare(String part, Json consul, Json ours) {
    if (consul.value() instanceof Map && ours.value() instanceof Map) {
      Set<String> names = new LinkedHashSet<>(consul.names());
      names.addAll(ours.names());
      for (String name : names) {
        compare(
            part.isEmpty() ? name : part + "." + name, member(consul, name), member(ours, name));
      }
    } else if (consul.value() instanceof List<?> first
        && ours.value() instanceof List<?> second
        && first.size() == second.size()) {
      for (int position = 0; position < first.size(); position++) {
        compare(part + "[]", new Json(first.get(position)), new Json(second.get(position)));
      }
    } else {
      compare(part.isEmpty() ? "body" : part, shown(consul), shown(ours));
    }
  }

  private Json member(Json object, String name) {
    if (!object.names().contains(name)) {
      return ABSENT;
    }
    Json value = object.get(name);
    boolean empty = Set.of("", "0", "null").contains(value.text());
    return generatedMembers.contains(name) && !empty ? new Json("generated") : value;
  }

  @SuppressWarnings("ReferenceEquality") // The string "absent" in an answer is another value.
  private static String shown(Json json) {
    return json != ABSENT && json.value() instanceof String text ? '"' + text + '"' : json.text();
  }

  /** Returns the differences so far. */
  public List<Difference> differences() {
    return List.copyOf(differences);
  }

  /** Returns what was sent. */
  public List<String> inputs() {
    return List.copyOf(inputs);
  }
}
