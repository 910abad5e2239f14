package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.gossip.message.Coordinate;
import io.discovery.serf.Gossip;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code /v1/agent}: the agent itself, its members, and its lifecycle. */
final class AgentEndpoints {
  /** Number of quarantined files that the answer to a reload names. */
  private static final int QUARANTINED_NAMED = 20;

  /** Number of quarantined files listed with their problems; the others are counted. */
  private static final int FILES_LISTED = 100;

  /** Number of problems listed for one file; the others are counted. */
  private static final int PROBLEMS_LISTED = 5;

  /**
   * Longest wait for the own coordinate, ms: the agent must also describe itself while it stops.
   */
  private static final long COORDINATE_MILLIS = 1_000;

  /** Value of the tag {@code role} of servers. */
  private static final String SERVER = "consul";

  private final AgentInfo info;
  private final MemberView members;
  private final Lifecycle lifecycle;
  private final Gossip gossip;
  private final DatacenterEndpoints datacenters;

  AgentEndpoints(
      AgentInfo info,
      MemberView members,
      Lifecycle lifecycle,
      Gossip gossip,
      DatacenterEndpoints datacenters) {
    this.datacenters = datacenters;
    this.gossip = gossip;
    this.info = info;
    this.members = members;
    this.lifecycle = lifecycle;
  }

  void self(HttpExchange exchange) {
    exchange.after(
        gossip
            .coordinate()
            .thenApply(Optional::of)
            .exceptionally(_ -> Optional.empty())
            .toCompletableFuture()
            .completeOnTimeout(Optional.empty(), COORDINATE_MILLIS, TimeUnit.MILLISECONDS),
        coordinate -> self(exchange, coordinate));
  }

  private void self(HttpExchange exchange, Optional<Coordinate> coordinate) throws IOException {
    AgentInfo.Identity identity = info.identity();
    JsonText out = exchange.json().object();
    out.name("Config")
        .object()
        .text("Datacenter", identity.datacenter())
        .text("NodeName", identity.nodeName())
        .text("NodeID", identity.nodeId())
        .text("Revision", identity.revision())
        .flag("Server", identity.server())
        .text("Version", identity.version())
        .end();
    out.name("DebugConfig").object();
    for (Map.Entry<String, AgentInfo.Setting> setting : info.settings().entrySet()) {
      out.name(setting.getKey());
      setting(out, setting.getValue());
    }
    out.end().name("Coord");
    if (coordinate.isPresent()) {
      CoordinateEndpoints.write(out, coordinate.get());
    } else {
      out.none();
    }
    member(out.name("Member"), members.self());
    out.name("Stats").object();
    for (Map.Entry<String, SortedMap<String, String>> group : stats().entrySet()) {
      out.texts(group.getKey(), group.getValue());
    }
    out.end().texts("Meta", identity.meta()).end();
    exchange.answer(ResponseContent.json(out));
  }

  private SortedMap<String, SortedMap<String, String>> stats() {
    SortedMap<String, SortedMap<String, String>> stats = new TreeMap<>(info.stats());
    SortedMap<String, String> serf = new TreeMap<>(stats.getOrDefault("serf_lan", new TreeMap<>()));
    List<MemberView.Member> all = members.members();
    serf.put("members", Integer.toString(all.size()));
    serf.put("failed", count(all, MemberView.Status.FAILED));
    serf.put("left", count(all, MemberView.Status.LEFT));
    if (gossip.encryption().keys().version() > 0) {
      serf.put("encrypted", "true");
    }
    stats.put("serf_lan", serf);
    return stats;
  }

  private static String count(List<MemberView.Member> all, MemberView.Status status) {
    return Long.toString(all.stream().filter(each -> each.status() == status).count());
  }

  private static void setting(JsonText out, AgentInfo.Setting setting) throws IOException {
    switch (setting) {
      case AgentInfo.Setting.Text text -> out.text(text.value());
      case AgentInfo.Setting.Int whole -> out.number(whole.value());
      case AgentInfo.Setting.Flag flag -> out.flag(flag.value());
      case AgentInfo.Setting.Texts texts -> out.texts(texts.values());
    }
  }

  void members(HttpExchange exchange) throws IOException {
    JsonText out = exchange.json().list();
    boolean wan = exchange.query().has("wan");
    for (MemberView.Member member : wan ? wanMembers(exchange) : members.members()) {
      if (wan || exchange.shows(Requirement.read(Resource.NODE, member.name()))) {
        member(out, member);
      }
    }
    exchange.answer(ResponseContent.json(out.endList()));
  }

  /**
   * The servers of all datacenters, with names that include the datacenter, as in Consul's WAN
   * pool. Client agents know no members of other datacenters, so their list is empty.
   */
  private List<MemberView.Member> wanMembers(HttpExchange exchange) {
    return info.identity().server()
        ? Stream.concat(
                members.members().stream()
                    .filter(AgentEndpoints::isServer)
                    .filter(each -> exchange.shows(Requirement.read(Resource.NODE, each.name())))
                    .map(each -> each.named(each.name() + "." + info.identity().datacenter())),
                datacenters.servers().stream()
                    .filter(each -> exchange.shows(Requirement.read(Resource.NODE, each.name()))))
            .toList()
        : List.of();
  }

  private static boolean isServer(MemberView.Member member) {
    return SERVER.equals(member.tags().get("role"));
  }

  private static void member(JsonText out, MemberView.Member member) throws IOException {
    out.object()
        .text("Name", member.name())
        .text("Addr", member.address())
        .number("Port", member.port())
        .texts("Tags", member.tags())
        .number("Status", member.status().code())
        .number("ProtocolMin", member.protocol().lowest())
        .number("ProtocolMax", member.protocol().highest())
        .number("ProtocolCur", member.protocol().current())
        .number("DelegateMin", member.delegate().lowest())
        .number("DelegateMax", member.delegate().highest())
        .number("DelegateCur", member.delegate().current())
        .end();
  }

  /**
   * Reads all definition files again. Quarantined files are named in the answer but do not fail the
   * reload, because all other definitions are in effect.
   */
  void reload(HttpExchange exchange) {
    exchange.after(
        lifecycle.reload(),
        quarantined -> {
          if (quarantined.isEmpty()) {
            exchange.answer(ResponseContent.EMPTY);
          } else {
            exchange.answer(ResponseContent.text(200, reloadProblems(quarantined)));
          }
        });
  }

  void leave(HttpExchange exchange) {
    exchange.after(
        lifecycle.leave(exchange.query().has("force")),
        _ -> exchange.answer(ResponseContent.EMPTY));
  }

  void canRestart(HttpExchange exchange) {
    exchange.after(lifecycle.canRestart(), _ -> exchange.answer(ResponseContent.EMPTY));
  }

  void restart(HttpExchange exchange) {
    exchange.after(lifecycle.restart(), _ -> exchange.answer(ResponseContent.EMPTY));
  }

  /** Lists the quarantined definition files with their problems, and counts the files in effect. */
  void definitions(HttpExchange exchange) throws IOException {
    AgentInfo.Definitions definitions = info.definitions();
    JsonText out = exchange.json().object().name("Quarantined").list();
    int files = 0;
    for (Map.Entry<String, List<String>> file : definitions.quarantined().entrySet()) {
      if (files++ == FILES_LISTED) {
        break;
      }
      List<String> problems = file.getValue();
      int shown = Math.min(problems.size(), PROBLEMS_LISTED);
      out.object().text("File", file.getKey()).texts("Problems", problems.subList(0, shown));
      writeIfPositive(out, "MoreProblems", problems.size() - shown);
      out.end();
    }
    out.endList();
    writeIfPositive(out, "MoreQuarantined", definitions.quarantined().size() - FILES_LISTED);
    exchange.answer(ResponseContent.json(out.number("InForce", definitions.inEffect()).end()));
  }

  private static void writeIfPositive(JsonText out, String name, int left) throws IOException {
    if (left > 0) {
      out.number(name, left);
    }
  }

  private static String reloadProblems(List<String> quarantined) {
    StringBuilder text =
        new StringBuilder(
            "reloaded, but not everything is in effect; a definition file is read again when it"
                + " changes:");
    int named = Math.min(quarantined.size(), QUARANTINED_NAMED);
    for (String problem : quarantined.subList(0, named)) {
      text.append('\n').append(problem);
    }
    if (quarantined.size() > named) {
      text.append("\n… and ").append(quarantined.size() - named).append(" more");
    }
    return text.toString();
  }
}
