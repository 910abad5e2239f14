package io.discovery.acceptance.hosts;

import static io.discovery.acceptance.hosts.Target.Arrival.COMPLETES_HANDSHAKE;
import static io.discovery.acceptance.hosts.Target.Arrival.CONNECTS;
import static io.discovery.acceptance.hosts.Target.Arrival.SENDS;
import static io.discovery.acceptance.hosts.Target.Arrival.SENDS_DATAGRAM;
import static io.discovery.acceptance.hosts.Target.Arrival.SENDS_OVER_TLS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.faults.Namespaces;
import io.discovery.acceptance.git.Repository;
import io.discovery.acceptance.git.Sshd;
import io.discovery.acceptance.hosts.Target.Arrival;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each kind of outgoing connection reaches a host in each {@link HostForm}, and each listener
 * answers at all of its addresses. Of the Ruby clients only one takes a name; {@code http_spec.rb}
 * has its cases.
 */
class HostFormsTest {
  private static final Path AGENT = Path.of("../agent").toAbsolutePath().normalize();
  private static final Pattern CONNECTS_ITSELF =
      Pattern.compile(
          "new (Datagram)?Socket\\(|(Socket|Datagram)Channel\\.open|\\.openConnection\\("
              + "|create(Net|Http)Client|httpClientBuilder|datagramChannelFactory|Transport\\.open");

  /**
   * The files that open the sockets of this test, Unix sockets, or sockets that only examine this
   * host.
   */
  private static final Set<String> WALKED =
      Set.of(
          "AnyAddressSocket",
          "BindAddress",
          "Connection",
          "Connector",
          "Datagrams",
          "Dialer",
          "Fetcher",
          "Forwarder",
          "Helper",
          "HostChecks",
          "HostConnections",
          "HostProbe",
          "HttpConnections",
          "HttpsConnections",
          "PuppetDaemon",
          "RevocationSource",
          "ServerRoutes",
          "Streams",
          "UdpRunner",
          "UdpSockets",
          "UnixRequests",
          "ZoneNotifier");

  private static final List<HostForm> LITERALS = List.of(HostForm.IPV4, HostForm.IPV6);

  /** No member has a wildcard address, and one with a bind_addr keeps to that family if it can. */
  private static final List<HostForm> OF_MEMBERS =
      List.of(
          HostForm.IPV4,
          HostForm.IPV6,
          HostForm.FIRST_REFUSES,
          HostForm.FIRST_IS_SILENT,
          HostForm.MOVES);

  private final List<Target> targets = new ArrayList<>();

  /** For the connections that the agent does not repeat by itself. */
  private final Map<String, Consumer<Target>> triggers = new HashMap<>();

  private volatile boolean moved;
  private Path home;
  private SSLContext tls;

  @BeforeEach
  void prepare() throws IOException, GeneralSecurityException {
    home = Distribution.directory("host-forms-" + Ports.free());
    writeHosts();
    tls = createKeys();
  }

  @AfterEach
  void close() throws IOException {
    for (Target each : targets) {
      each.close();
    }
  }

  @Test
  void everyFileThatOpensASocketIsKnownToThisTest() throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.walk(AGENT)) {
      for (Path each : files.toList()) {
        if (AGENT.relativize(each).toString().matches("(?!dist/|testing/).*/src/main/.*\\.java")
            && CONNECTS_ITSELF.matcher(Files.readString(each)).find()) {
          found.add(String.valueOf(each.getFileName()).replace(".java", ""));
        }
      }
    }
    found.removeAll(WALKED);
    assertEquals(Set.of(), found, "use HostConnections, or add it to this test and to WALKED");
  }

  @Test
  void everyOutgoingConnectionReachesEveryFormOfAHost() throws Exception {
    try (Agent agent = server(configuration())) {
      agent.drop("connections.json", connections());
      addTriggers(agent);
      awaitAllTargets();
      moved = true;
      writeHosts();
      awaitAllTargets();
    }
  }

  /** The host key is known under the name, and the second address answers with it. */
  @Test
  void gitOverSshVerifiesTheNameAtAnyAddress() throws IOException {
    Files.writeString(home.resolve("hosts"), "127.0.0.3 git.test\n127.0.0.1 git.test\n");
    Repository repository = new Repository(home);
    String _ = repository.push("printf one > motd");
    try (Sshd sshd = new Sshd(home);
        Agent agent = server("{}")) {
      Path known = home.resolve("known_hosts");
      Files.writeString(known, Files.readString(known).replace("127.0.0.1", "git.test"));
      agent.drop(
          "git.yaml",
          "git_sync: [{name: g, source: '%s', ssh_key_file: '%s', known_hosts_file: '%s'}]"
              .formatted(
                  sshd.url(repository.bare()).replace("127.0.0.1", "git.test"),
                  home.resolve("client"),
                  known));
      Eventually.awaitEqual("one", () -> agent.http().get("/v1/kv/g/motd?raw").body());
    }
  }

  @Test
  void aClientAgentAndACommandReachTheSecondAddressOfTheirServers() throws IOException {
    String shared =
        "'ports': {'server': %d, 'serf_lan': %d},".formatted(Ports.free(), Ports.free());
    try (Agent server =
            agent(
                    "server",
                    shared + "'server': true, 'bootstrap_expect': 1, 'bind_addr': '127.0.0.2'")
                .ready();
        Agent client =
            agent(
                    "client",
                    shared
                        + "'bind_addr': '127.0.0.1', 'client_addr': '127.0.0.1 ::1', 'retry_join':"
                        + " ['refuses.test'], 'access': {'allowed_hosts': ['families.test']}")
                .ready()) {
      command(
              "kv",
              "put",
              "-http-addr=families.test:" + client.httpPort(),
              "-flags=1",
              "key",
              "value")
          .requireSuccess();
      assertEquals("value", server.http().get("/v1/kv/key?raw").body());
    }
  }

  /** The addresses that end in 100 and 200 appear after the start, as virtual IPs do. */
  @ParameterizedTest
  @CsvSource({
    "0.0.0.0,    0.0.0.0, 10.0.0.1 10.0.0.100",
    "0.0.0.0 ::, ::,      10.0.0.1 10.0.0.100 fd00::1 fd00::100 fd00::200",
    "fd00::1,    fd00::1, fd00::1"
  })
  void everyListenerAnswersAtAllOfItsAddresses(String clients, String bind, String asked)
      throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "only root can make networks");
    String[] addresses = asked.split(" ", -1);
    String json =
        """
        {'server': true, 'bootstrap_expect': 1, 'client_addr': '%s', 'bind_addr': '%s',
         'advertise_addr': '%s', %s, 'data_dir': 'data', 'node_name': 'n',
         'recursors': ['10.0.0.2'], 'ports': {'https': 8501, 'ui': 8502}, 'addresses': {'ui': '%1$s'}}
        """
            .formatted(clients, bind, addresses[0], tlsKeys());
    Files.writeString(home.resolve("agent.json"), json.replace('\'', '"'));
    try (Namespaces network = new Namespaces(2)) {
      await(network, 1, "ip address add fd00::1/64 dev eth0 nodad");
      await(network, 2, "ip address add fd00::2/64 dev eth0 nodad");
      try (Agent agent =
          Agent.of(network.distribution(1), home, 8500, 8600, "-config-file=agent.json")) {
        Eventually.awaitText("the agent listens", agent::logged, "dns listening");
        for (String added : List.of("10.0.0.100/32", "fd00::100/64 nodad", "fd00::200/64 nodad")) {
          await(network, 1, "ip address add dev eth0 " + added);
        }
        for (String address : addresses) {
          for (String transport : List.of("+notcp", "+tcp")) {
            String dig = "dig -p 8600 @" + address + " " + transport;
            await(network, 2, dig + " n.node.discovery. | grep NOERROR");
            // The recursor refuses the query, and another thread sends the answer.
            await(network, 2, dig + " example.test. | grep SERVFAIL");
          }
          for (int port : List.of(8300, 8301, 8500, 8501, 8502)) {
            await(network, 2, ": </dev/tcp/" + address + "/" + port);
          }
        }
      }
    }
  }

  private static void await(Namespaces network, int slot, String script) {
    Command command = Command.of("ip", "netns", "exec", network.name(slot), "bash", "-c", script);
    Eventually.await(script, command::run, result -> result.status() == 0);
  }

  private void awaitAllTargets() {
    // The kinds wait for their silent addresses at the same time.
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      triggers.forEach((kind, trigger) -> threads.execute(() -> reach(kind, trigger)));
    }
    Eventually.await("every target is reached; moved: " + moved, this::unreached, List::isEmpty);
  }

  private List<Target> unreached() {
    return targets.stream().filter(each -> !each.wasReached(moved)).toList();
  }

  private void reach(String kind, Consumer<Target> trigger) {
    for (Target each : targets) {
      if (each.kind.equals(kind) && !each.wasReached(moved)) {
        Eventually.awaitTrue(
            each.toString(),
            () -> {
              trigger.accept(each);
              return each.wasReached(moved);
            });
      }
    }
  }

  private void addTriggers(Agent agent) {
    trigger("command", SENDS, HostForm.ALL, to -> command("members", "-http-addr=" + to.address()));
    trigger(
        "command with TLS",
        SENDS_OVER_TLS,
        HostForm.ALL,
        to ->
            command("members", "-http-addr=https://" + to.address(), "-ca-file=" + certificate()));
    trigger(
        "join",
        SENDS,
        OF_MEMBERS,
        to ->
            put(
                agent,
                "/v1/agent/join/" + to.address().replace("[", "%5B").replace("]", "%5D"),
                ""));
    trigger("channel", SENDS, HostForm.ALL, to -> sendTest(agent, "chat", to));
    trigger("mail", CONNECTS, HostForm.ALL, to -> sendTest(agent, "ops@example.test", to));
    triggers.put("watch", _ -> put(agent, "/v1/kv/watched", "" + System.nanoTime()));
    triggers.put("recursor", _ -> agent.dig().full("example.test.", "A"));
  }

  /** The agent has one mail server, and sends one test message at a time. */
  private synchronized void sendTest(Agent agent, String contact, Target to) {
    String keys =
        to.kind.equals("mail")
            ? "smtp: {host: '%s', port: %d}".formatted(to.form.withoutBrackets(), to.port)
            : "channels: {chat: {url: 'http://%s/'}}".formatted(to.address());
    agent.drop("notify.yaml", "notify: {" + keys + "}");
    put(agent, "/v1/agent/reload", "");
    put(agent, "/v1/notify/test?contact=" + contact, "");
  }

  private static void put(Agent agent, String path, String body) {
    try {
      var _ = agent.http().put(path, body);
    } catch (IOException e) {
      // The trigger is repeated while its target is not reached.
    }
  }

  private void trigger(
      String kind, Arrival arrival, List<HostForm> forms, Consumer<Target> action) {
    forms.forEach(form -> targets.add(new Target(kind, form, arrival, tls)));
    triggers.put(kind, action);
  }

  private String configuration() {
    return "{%s, 'crl_url': [%s], 'recursors': [%s], 'zone_transfer': {'secondaries': [%s]}}"
        .formatted(
            tlsKeys(),
            each("crl_url", SENDS_OVER_TLS, "'https://ADDRESS/'"),
            each("recursor", SENDS_DATAGRAM, LITERALS, "'ADDRESS'"),
            each("NOTIFY", SENDS_DATAGRAM, LITERALS, "{'address': 'HOST', 'port': PORT}"));
  }

  private String connections() {
    String git = "{'name': 'gPORT', 'interval': '10s', 'source': '%s://ADDRESS/r'%s}";
    String sshKeys =
        ", 'ssh_key_file': '%s', 'known_hosts_file': '/dev/null'"
            .formatted(home.resolve("key.pem"));
    return """
    {'checks': [%s], 'external_services': [{'name': 'far', 'node': 'appliance', 'checks': [%s]}],
     'watches': [%s], 'git_sync': [%s], 'datacenters': [%s], 'consul_mirror': {'addresses': [%s]}}
    """
        .formatted(
            String.join(
                ",",
                checks("HTTP check", SENDS, "'http': 'http://ADDRESS/'"),
                checks("HTTPS check", SENDS_OVER_TLS, "'http': 'https://ADDRESS/'"),
                checks("TCP check", CONNECTS, "'tcp': 'ADDRESS'"),
                checks("TLS check", COMPLETES_HANDSHAKE, "'tcp': 'ADDRESS', 'tcp_use_tls': true"),
                checks("UDP check", SENDS_DATAGRAM, "'udp': 'ADDRESS', 'udp_send': 'ping'"),
                checks("gRPC check", SENDS, "'grpc': 'ADDRESS'"),
                checks("HTTP/2 check", SENDS_OVER_TLS, "'h2ping': 'ADDRESS'")),
            checks("external check", SENDS, "'http': 'http://ADDRESS/'"),
            each(
                "watch",
                SENDS,
                "{'type': 'key', 'key': 'watched', 'handler_type': 'http', 'http_handler_config':"
                    + " {'path': 'http://ADDRESS/'}}"),
            String.join(
                ",",
                each("Git over HTTP", SENDS, git.formatted("http", "")),
                each("Git over HTTPS", SENDS_OVER_TLS, git.formatted("https", "")),
                each("Git over SSH", SENDS, git.formatted("ssh", sshKeys)),
                each("Git", SENDS, git.formatted("git", ""))),
            each("datacenter", SENDS, OF_MEMBERS, "{'name': 'dPORT', 'servers': ['ADDRESS']}"),
            each("consul_mirror", SENDS, "'http://ADDRESS'"))
        .replace('\'', '"');
  }

  private String checks(String kind, Arrival arrival, String keys) {
    return each(
        kind, arrival, "{'name': 'cPORT', 'interval': '10s', 'timeout': '8s', " + keys + "}");
  }

  private String each(String kind, Arrival arrival, String text) {
    return each(kind, arrival, HostForm.ALL, text);
  }

  /** Starts a target for each form, and returns a copy of the text for each. */
  private String each(String kind, Arrival arrival, List<HostForm> forms, String text) {
    List<String> copies = new ArrayList<>();
    for (HostForm form : forms) {
      Target target = new Target(kind, form, arrival, tls);
      targets.add(target);
      copies.add(
          text.replace("ADDRESS", target.address())
              .replace("HOST", form.withoutBrackets())
              .replace("PORT", "" + target.port));
    }
    return String.join(",", copies);
  }

  private void writeHosts() throws IOException {
    Path aside = Files.writeString(home.resolve("hosts.new"), HostForm.hostsFile(moved));
    Files.move(aside, home.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The file is the only source of names, and the JDK keeps them for one second instead of 30. */
  private String javaOptions() {
    return "-Dsun.net.inetaddr.ttl=1 -Djdk.net.hosts.file=" + home.resolve("hosts");
  }

  private Command.Finished command(String... words) {
    return Distribution.BUILT.command(words).with("DISCOVERY_JAVA_OPTS", javaOptions()).run();
  }

  private Agent server(String json) throws IOException {
    Path file = Files.writeString(home.resolve("agent.json"), json.replace('\'', '"'));
    Map<String, String> environment =
        Map.of("DISCOVERY_JAVA_OPTS", javaOptions(), "SSL_CERT_FILE", certificate());
    return Agent.server(Distribution.BUILT, home, List.of("-config-file=" + file), environment)
        .ready();
  }

  private Agent agent(String node, String keys) throws IOException {
    Path directory = Files.createDirectory(home.resolve(node));
    Files.writeString(directory.resolve("agent.json"), "{" + keys.replace('\'', '"') + "}");
    int http = Ports.free();
    int dns = Ports.free();
    return Agent.withJavaOptions(
        javaOptions(),
        directory,
        http,
        dns,
        "-config-file=agent.json",
        "-data-dir=" + directory.resolve("data"),
        "-node=" + node,
        "-http-port=" + http,
        "-dns-port=" + dns);
  }

  private String certificate() {
    return home.resolve("cert.pem").toString();
  }

  private String tlsKeys() {
    return "'ca_file': '%s', 'cert_file': '%1$s', 'key_file': '%s'"
        .formatted(certificate(), home.resolve("key.pem"));
  }

  /** Creates one self-signed certificate for all forms. */
  private SSLContext createKeys() throws IOException, GeneralSecurityException {
    String names =
        HostForm.ALL.stream()
            .map(form -> (form.host.endsWith(".test") ? "DNS:" : "IP:") + form.withoutBrackets())
            .collect(Collectors.joining(","));
    String script =
        """
        openssl req -x509 -nodes -days 900 -newkey ec -pkeyopt ec_paramgen_curve:P-256 \
          -subj /CN=nodea -addext "subjectAltName=$0" -keyout key.pem -out cert.pem
        openssl pkcs12 -export -in cert.pem -inkey key.pem -out both.p12 -passout pass:password
        """;
    Command.of("sh", "-ec", script, names).in(home).check();
    char[] password = "password".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(KeyStore.getInstance(home.resolve("both.p12").toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }
}
