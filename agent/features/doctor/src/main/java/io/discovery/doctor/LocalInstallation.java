package io.discovery.doctor;

import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.model.AgentJson.SelfJson;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.command.AgentProgram;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.os.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The agent of this host and its configuration. Either may be missing.
 *
 * @param addressKnown whether the user or the configuration has named the address of the client
 * @param answer the status of the answer to {@code /v1/agent/self}; 0 if there was none, and 403
 *     also if the token could not be checked
 * @param self null unless an agent has answered
 */
record LocalInstallation(
    Configuration configuration,
    ApiClient client,
    boolean addressKnown,
    int answer,
    @Nullable SelfJson self) {
  static final int FORBIDDEN = 403;
  static final String WITH_TOKEN = "run \"discovery doctor\" as root, or with -token-file";

  private static final int OK = 200;
  private static final String SELF = "/v1/agent/self";

  /** The command of the package's unit, for a host on which systemd does not know it. */
  private static final String PACKAGED =
      "discovery agent -config-file /etc/discovery/agent.json -config-dir /etc/discovery/puppet.d"
          + " -config-dir /etc/discovery/conf.d $DISCOVERY_OPTS";

  private static final Pattern ARGV = Pattern.compile("argv\\[\\]=(.*?) ; ignore_errors=");
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)++");

  /** More servers than a cluster has; retry_join may name any number of hosts. */
  private static final int MAX_SERVERS = 16;

  /** Another server; a port that is unknown or turned off is negative. */
  record Server(String name, String host, int serverPort, int gossipPort) {}

  /**
   * Finds both. Blocks.
   *
   * @param given the arguments that name the configuration; if empty, those of the running agent,
   *     or else those of the unit
   * @param client for the default address, if the user has named none
   */
  static LocalInstallation find(
      Machine machine, AgentProgram program, List<String> given, ApiClient client, boolean named) {
    Configuration configuration =
        Configuration.read(
            program, given.isEmpty() ? ofUnit(machine) : given, Path.of("").toAbsolutePath());
    Optional<String> configured = named ? Optional.empty() : address(configuration.config());
    ApiClient agent = configured.map(client::withAddress).orElse(client);
    boolean known = named || configured.isPresent();
    Response response;
    try {
      response = agent.send("GET", SELF);
      if (response.isRefused(RefusalCode.TOKEN_UNCHECKED)) {
        // The agent knows its own permissions without a server.
        agent = agent.withToken(AclToken.LOCAL_SECRET);
        response = agent.send("GET", SELF);
      }
    } catch (ApiException e) {
      return new LocalInstallation(configuration, agent, known, 0, null);
    }
    SelfJson self = response.status() == OK ? parsed(response) : null;
    String process = "/proc/" + stat(self, "runtime", "pid");
    List<String> running =
        self == null || !given.isEmpty() ? List.of() : ofProcess(machine, process);
    if (!running.isEmpty()) {
      configuration = Configuration.read(program, running, directory(machine, process));
    }
    int status = response.isRefused(RefusalCode.TOKEN_UNCHECKED) ? FORBIDDEN : response.status();
    return new LocalInstallation(configuration, agent, known, status, self);
  }

  /** The first address of plain HTTP. */
  private static Optional<String> address(@Nullable AgentConfig config) {
    if (config == null || config.get(ListenerKeys.ADDRESSES).isEmpty()) {
      return Optional.empty();
    }
    String address = config.get(ListenerKeys.ADDRESSES).getFirst();
    if (address.startsWith("unix://")) {
      return Optional.of(address);
    }
    HostPort at = HostPort.of(address);
    return Optional.of(new HostPort(reachable(at.host()), at.port()).toString());
  }

  /** The address at which a listener of this host is reached from this host. */
  static String reachable(String host) {
    return InetAddress.ofLiteral(host).isAnyLocalAddress() ? "127.0.0.1" : host;
  }

  /** Null if the answer is that of another program, such as Consul. */
  private static @Nullable SelfJson parsed(Response response) {
    try {
      SelfJson self = response.as(SelfJson.class);
      return stat(self, "runtime", "pid").isEmpty() ? null : self;
    } catch (ApiException | IllegalArgumentException e) {
      return null;
    }
  }

  private static List<String> ofUnit(Machine machine) {
    String command = PACKAGED;
    String options = "";
    try {
      options = machine.variables("/etc/default/discovery").getOrDefault("DISCOVERY_OPTS", "");
      Matcher argv =
          ARGV.matcher(UnitProbe.show(machine, UnitProbe.AGENT).getOrDefault("ExecStart", ""));
      command = argv.find() ? argv.group(1) : command;
    } catch (IOException e) {
      // The probe of the unit reports it.
    }
    return afterAgent(
        WORD.matcher(command.replace("$DISCOVERY_OPTS", options))
            .results()
            .map(each -> each.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
            .toList());
  }

  /** Empty if the process is hidden from this user, or is no agent. */
  private static List<String> ofProcess(Machine machine, String process) {
    try {
      String line = machine.read(process + "/cmdline").orElse("");
      int main = line.indexOf("io.discovery.cli.Main\0agent\0");
      return main < 0 ? List.of() : afterAgent(List.of(line.substring(main).split("\0", 0)));
    } catch (IOException e) {
      return List.of();
    }
  }

  private static List<String> afterAgent(List<String> words) {
    return words.subList(words.indexOf("agent") + 1, words.size());
  }

  /** The link itself, if this user may not follow it: a relative path is then unreadable, too. */
  private static Path directory(Machine machine, String process) {
    Path link = machine.file(process + "/cwd");
    try {
      return Files.readSymbolicLink(link);
    } catch (IOException e) {
      return link;
    }
  }

  /** A value of the running agent's {@code Stats}, or an empty text. */
  String stat(String group, String name) {
    return stat(self, group, name);
  }

  private static String stat(@Nullable SelfJson self, String group, String name) {
    return self == null ? "" : self.stats().getOrDefault(group, Map.of()).getOrDefault(name, "");
  }

  /** The settings in effect, or else those of the files. */
  Node node() throws NotExamined {
    return self == null ? Node.of(configuration.required()) : Node.of(self);
  }

  /** The client, for a probe that needs the agent. */
  ApiClient running() throws NotExamined {
    if (self == null) {
      throw answer == FORBIDDEN
          ? new NotExamined("the agent denies access to the user who runs this command", WITH_TOKEN)
          : new NotExamined("no agent answers", "start the agent");
    }
    return client;
  }

  /** The other servers in the agent's member list, or else the configured ones. Blocks. */
  List<Server> servers() throws NotExamined {
    List<Server> found = new ArrayList<>();
    Node node = node();
    Response members = self == null ? null : client.send("GET", "/v1/agent/members");
    if (members != null && members.status() == OK) {
      for (MemberJson each : members.list(MemberJson.class)) {
        String port = each.tags().getOrDefault("port", "");
        if (port.matches("\\d{1,5}")
            && each.status() != MemberJson.LEFT
            && !each.name().equals(node.name())) {
          int gossip = node.gossipPort() < 0 ? -1 : each.port();
          found.add(new Server(each.name(), each.addr(), Integer.parseInt(port), gossip));
        }
      }
    }
    // A running server that has a leader and no other server is the whole cluster.
    if (found.isEmpty() && stat("consul", "leader_addr").isEmpty()) {
      AgentConfig config = configuration.required();
      Stream.of(MemberKeys.RETRY_MEMBERS, MemberKeys.START_MEMBERS)
          .flatMap(key -> config.get(key).stream())
          .distinct()
          .map(HostPort::of)
          .filter(
              at -> !at.host().equals(node.address()) && !at.host().equalsIgnoreCase(node.name()))
          .forEach(at ->
              found.add(
                  new Server(
                      at.host(),
                      at.host(),
                      node.serverPort(),
                      node.gossipPort() < 0 ? -1 : at.port())));
    }
    return found.stream().limit(MAX_SERVERS).toList();
  }
}
