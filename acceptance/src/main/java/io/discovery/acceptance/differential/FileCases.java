package io.discovery.acceptance.differential;

import io.discovery.acceptance.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Definition files in JSON and HCL: whether a reload takes one, and what the agent then has. */
final class FileCases implements Cases {
  /** How many of the objects are in a list, in a file that has such lists. */
  private static final int WRAPPED_OBJECTS_PERCENT = 60;

  private static final int WRAPPED_VALUES_PERCENT = 10;

  private final DefinitionShapes shapes = new DefinitionShapes(/* file= */ true);

  @Override
  public String configuration() {
    return "{\"enable_local_script_checks\": true}";
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    String number = Integer.toString(current.random().nextInt(1_000_000_000));
    Json document = Json.of(document(current).replace("#", number));
    boolean hcl = current.chance(50);
    Writer writer = new Writer(current, hcl, current.chance(35));
    String text = hcl ? writer.members(document) + "\n" : "{" + writer.members(document) + "}";
    String name = number + (hcl ? ".hcl" : ".json");
    if (current.chance(1)) {
      text = "";
    }
    current.request("file");
    current.input(name + ": " + text);
    for (Peers.Peer each : peers.both()) {
      Path written = Files.writeString(each.directory().resolve(name), text);
      Files.move(written, in(each, name), StandardCopyOption.ATOMIC_MOVE);
    }
    Case.Replies reload = current.send(peers, "PUT", "/v1/agent/reload", "");
    String consul = reload.consul().status() == 200 ? "accepted" : "refused";
    String ours = reload.ours().status() == 200 ? "accepted" : "refused";
    if (!consul.equals(ours)) {
      current.input("Consul: " + reload.consul().body() + "\n  discovery: " + reload.ours().body());
      current.compare("status", consul, ours);
    } else if (ours.equals("accepted")) {
      if (new AgentState(peers, current).compareLists() && current.chance(5)) {
        registerAgain(peers, current, "web" + number);
      }
    }
    // The next reload removes what this file declares.
    for (Peers.Peer each : peers.both()) {
      Files.delete(in(each, name));
    }
  }

  /** Registers a service over the API that the file may declare, too. */
  private static void registerAgain(Peers peers, Case current, String name) throws IOException {
    current.trait("an id that a file declares");
    current.request("PUT /v1/agent/service/register");
    current.exchange(peers, "PUT", "/v1/agent/service/register", "{\"Name\":\"" + name + "\"}");
    current.request("PUT /v1/agent/service/deregister/ID");
    current.exchange(peers, "PUT", "/v1/agent/service/deregister/" + name, "");
  }

  private static Path in(Peers.Peer peer, String name) {
    return peer.directory().resolve("conf.d").resolve(name);
  }

  private String document(Case current) {
    List<String> services = new ArrayList<>();
    List<String> checks = new ArrayList<>();
    StringJoiner members = new StringJoiner(",", "{", "}");
    if (current.chance(60)) {
      services.add(shapes.service(current));
      members.add("\"" + current.oneOf("service", "Service") + "\":" + services.getFirst());
    } else if (current.chance(80)) {
      do {
        services.add(shapes.service(current));
      } while (current.chance(20));
      members.add("\"services\":" + services);
    }
    if (current.chance(10)) {
      while (current.chance(50)) {
        checks.add(shapes.check(current));
      }
      members.add("\"checks\":" + checks);
    }
    if (current.chance(15)) {
      checks.add(shapes.check(current));
      members.add("\"check\":" + checks.getLast());
    }
    DefinitionShapes.noteRepeatedIds(current, services, checks);
    return members.toString();
  }

  /**
   * Writes a document in one of the forms that mean the same to Consul.
   *
   * @param wraps whether a list with one entry may stand for that entry
   */
  private record Writer(Case current, boolean hcl, boolean wraps) {
    String members(Json object) {
      StringJoiner members = new StringJoiner(hcl ? current.oneOf("\n", ",\n", " # c\n") : ",");
      for (String name : object.names()) {
        Json value = object.get(name);
        List<String> texts = value.elements().stream().map(Json::text).toList();
        if (name.equalsIgnoreCase("tags")
            && (Set.copyOf(texts).size() < texts.size()
                || texts.contains("")
                || texts.contains("null"))) {
          current.trait("an empty or repeated tag in a file");
        }
        if (name.equals("Port") && value.value() instanceof Number && current.chance(2)) {
          current.trait("a repeated key");
          members.add("\"Port\"" + (hcl ? " = 1" : ":1"));
        }
        if (!hcl) {
          members.add(Shape.quoted(name) + ":" + value(value));
        } else if (value.value() != null) {
          members.add(item(current.chance(90) ? name : Shape.quoted(name), value));
        }
      }
      return members.toString();
    }

    private String item(String key, Json value) {
      List<Json> elements = value.elements();
      boolean blocks = !elements.isEmpty() && elements.stream().allMatch(Writer::isObject);
      if (blocks && current.chance(50)) {
        StringJoiner repeated = new StringJoiner("\n");
        elements.forEach(each -> repeated.add(item(key, each)));
        return repeated.toString();
      }
      if (!isObject(value) || current.chance(30)) {
        return key + " = " + value(value);
      }
      List<String> names = value.names();
      if (names.size() == 1 && isObject(value.get(names.getFirst())) && current.chance(50)) {
        String label = names.getFirst();
        return key + " " + Shape.quoted(label) + " {\n" + members(value.get(label)) + "\n}";
      }
      return key + " {\n" + members(value) + "\n}";
    }

    private String value(Json value) {
      if (value.value() instanceof List) {
        StringJoiner elements = new StringJoiner(",", "[", "]");
        value.elements().stream()
            .filter(each -> !hcl || each.value() != null)
            .forEach(each -> elements.add(hcl ? plain(each) : value(each)));
        return elements.toString();
      }
      int percent = isObject(value) ? WRAPPED_OBJECTS_PERCENT : WRAPPED_VALUES_PERCENT;
      boolean wrapped = wraps && value.value() != null && current.chance(percent);
      return wrapped ? "[" + plain(value) + "]" : plain(value);
    }

    private String plain(Json value) {
      return switch (value.value()) {
        case Map<?, ?> _ -> "{" + members(value) + (hcl ? "\n}" : "}");
        case List<?> _ -> value(value);
        case String text -> Shape.quoted(text);
        case null, default -> value.text();
      };
    }

    private static boolean isObject(Json value) {
      return value.value() instanceof Map;
    }
  }
}
