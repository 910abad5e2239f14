package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.AgentState.escaped;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Services and checks that are registered with the agent: a few writes, then the reads. */
final class AgentCases implements Cases {
  private static final String AGENT = "/v1/agent/";
  private static final int MAX_FURTHER_WRITES = 3;

  private static final Shape UPDATE =
      struct(
          member("Status", 97, text("passing", "warning", "critical", "passing", "ok")),
          member("Output", 70, text("fine", "two\nlines <é>", "long".repeat(1100))));

  private final DefinitionShapes shapes = new DefinitionShapes(/* file= */ false);

  @Override
  public String configuration() {
    // Otherwise Consul cannot deregister an id with a line break.
    return "{\"enable_script_checks\": true, \"disable_http_unprintable_char_filter\": true}";
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    Writes writes = new Writes(peers, current);
    boolean same = current.chance(85) ? writes.registerService() : writes.any();
    for (int left = current.random().nextInt(MAX_FURTHER_WRITES + 1); same && left > 0; left--) {
      same = writes.any();
    }
    AgentState state = new AgentState(peers, current);
    if (same && state.compareLists()) {
      state.compareOneRead(writes.serviceId(), "web" + writes.number);
    }
    for (Peers.Peer each : peers.both()) {
      clear(each.http(), "service");
      clear(each.http(), "check");
    }
  }

  private static void clear(Http http, String kind) throws IOException {
    for (String id : http.get(AGENT + kind + "s").json().names()) {
      http.put(AGENT + kind + "/deregister/" + escaped(id), "").requireSuccess();
    }
  }

  /** The writes of one case. Each returns whether both agents accepted it, or both refused it. */
  private final class Writes {
    private final Peers peers;
    private final Case current;
    private final String number;

    /** Consul's checks after the last write. */
    private Json checks = Json.of("{}");

    Writes(Peers peers, Case current) {
      this.peers = peers;
      this.current = current;
      this.number = Integer.toString(current.random().nextInt(1_000_000_000));
    }

    boolean any() throws IOException {
      return switch (current.random().nextInt(12)) {
        case 0, 1, 2 -> registerService();
        case 3, 4 -> register("check/register", "", shapes.check(current));
        case 5 -> put("service/deregister/ID", escaped(serviceId()), "");
        case 6 -> put("check/deregister/ID", escaped(checkId()), "");
        case 7, 8 -> {
          String note = current.oneOf("", "?note=done", "?note=a+b%0A%C3%A9", "?note=");
          String verb = current.oneOf("pass", "warn", "fail");
          yield put("check/" + verb + "/ID", escaped(checkId()) + note, "");
        }
        case 9 -> put("check/update/ID", escaped(checkId()), UPDATE.generate(current));
        case 10 -> maintenance("service/maintenance/ID", escaped(serviceId()));
        default -> maintenance("maintenance", "");
      };
    }

    boolean registerService() throws IOException {
      String query = "";
      if (current.chance(30)) {
        query =
            "?replace-existing-checks" + current.oneOf("", "", "=true", "=true", "=false", "=1");
        current.trait(query);
      }
      String body = shapes.service(current);
      DefinitionShapes.noteRepeatedIds(current, List.of(body), List.of());
      return register("service/register", query, body);
    }

    private boolean register(String route, String query, String body) throws IOException {
      Json before = checks;
      boolean same = put(route, query, body.replace("#", number));
      for (String id : before.names()) {
        String type = checks.get(id).get("Type").text();
        if (checks.names().contains(id) && !type.equals(before.get(id).get("Type").text())) {
          current.trait("a check that changes its kind");
        }
      }
      if (route.startsWith("service") && !before.names().isEmpty()) {
        current.trait("a service that is registered again");
      }
      return same;
    }

    private boolean maintenance(String route, String id) throws IOException {
      String enable = current.oneOf("true", "true", "true", "1", "T", "false", "0", "yes", "");
      String reason = current.oneOf("", "&reason=", "&reason=new+disk", "&reason=kernel");
      if (current.chance(3)) {
        current.trait("a reason with a line break");
        reason = "&reason=two%0Alines";
      }
      return put(route, id + "?enable=" + enable + reason, "");
    }

    private boolean put(String route, String rest, String body) throws IOException {
      current.request("PUT " + AGENT + route);
      Case.Replies replies =
          current.exchange(peers, "PUT", AGENT + route.replace("ID", "") + rest, body);
      checks = peers.consul().http().get(AGENT + "checks").json();
      return (replies.consul().status() == 200) == (replies.ours().status() == 200);
    }

    String serviceId() {
      return current.oneOf("web#", "web#", "web#", "db#", "a/b:c #").replace("#", number);
    }

    private String checkId() {
      List<String> ids = new ArrayList<>(checks.names().stream().sorted().toList());
      return ids.isEmpty() || current.chance(5) ? "unknown" : current.oneOf(ids);
    }
  }
}
