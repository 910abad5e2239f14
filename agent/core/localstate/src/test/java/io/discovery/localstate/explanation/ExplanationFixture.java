package io.discovery.localstate.explanation;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds the input of an explanation for an agent on the node {@code here}. */
final class ExplanationFixture {
  static final String FILE = "/etc/discovery/web.json";
  static final long SECOND = 1_000_000_000L;

  private final List<Instance> instances = new ArrayList<>();
  private final List<ServiceReport.Declared> declared = new ArrayList<>();
  private final List<ServiceReport.Gone> gone = new ArrayList<>();
  private final List<ExplanationInput.File> files = new ArrayList<>();
  private final TreeSet<String> services = new TreeSet<>();
  private final TreeMap<String, String> nodes = new TreeMap<>(Map.of("here", "10.0.0.1"));
  private String syncProblem = "";
  private boolean leader = true;
  private boolean knowsServer = true;
  private boolean showsSecrets = true;
  private boolean onlyPassing;
  private boolean flapping;
  private long inheritedFor = -1;

  static Check check(String type, CheckStatus status, String output) {
    return new Check(type + "1", type, status, "", output, "web", "web", List.of(), type, 0);
  }

  static Check ofNode(String id, CheckStatus status) {
    return new Check(id, id, status, "", "", "", "", List.of(), "", 0);
  }

  private static <T> Versioned<T> at(T value) {
    return new Versioned<>(value, 1, 7);
  }

  /** Adds an instance to the catalog. */
  ExplanationFixture registered(String node, Service service, Check... checks) {
    Node on =
        new Node(
            node, "id of " + node, "10.0.0." + node.length(), new TreeMap<>(), new TreeMap<>());
    instances.add(
        new Instance(
            at(on), at(service), List.of(checks).stream().map(ExplanationFixture::at).toList()));
    return this;
  }

  /** Declares an instance in a file on this node. */
  ExplanationFixture declared(
      Service service, ServiceReport.SyncStatus syncStatus, String why, Check... checks) {
    List<ServiceReport.Measured> measured = new ArrayList<>();
    for (Check check : checks) {
      measured.add(
          new ServiceReport.Measured(
              check,
              kind(check),
              FILE,
              inheritedFor < 0 ? 300 * SECOND : inheritedFor,
              inheritedFor >= 0,
              3 * SECOND,
              flapping,
              false));
    }
    declared.add(
        new ServiceReport.Declared(service, new Owner.File(FILE), syncStatus, why, null, measured));
    return file(FILE, null);
  }

  /** Makes the checks of all instances that are declared afterwards flap. */
  ExplanationFixture flapping() {
    flapping = true;
    return this;
  }

  /** Gives the checks that are declared afterwards a status from before the agent's start. */
  ExplanationFixture restarted(long seconds) {
    inheritedFor = seconds * SECOND;
    return this;
  }

  private static @Nullable CheckKind kind(Check check) {
    return switch (check.type()) {
      case "tcp" -> new CheckKind.Tcp("localhost", 81);
      case "script" -> new CheckKind.Script(CommandLine.of("/usr/lib/check", "-x"));
      case "http" ->
          new CheckKind.Http(
              HttpUrl.create("http://a_b/?q={1}&r=x|y"),
              "GET",
              Headers.NONE,
              Secret.EMPTY,
              true,
              List.of(),
              "",
              CheckKind.Tls.DEFAULT);
      case "ttl" -> new CheckKind.Ttl(java.time.Duration.ofSeconds(30));
      default -> null;
    };
  }

  ExplanationFixture file(String path, @Nullable Problem problem) {
    DeclaredId web = new DeclaredId(DeclaredId.Kind.SERVICE, "web");
    files.add(
        new ExplanationInput.File(
            path,
            Map.of(
                web,
                new Declared.Location(new Position(3, 5), "service"),
                new DeclaredId(DeclaredId.Kind.CHECK, "tcp1"),
                new Declared.Location(new Position(7, 5), "service.check")),
            problem == null ? List.of() : List.of(problem),
            true));
    return this;
  }

  ExplanationFixture gone(Owner owner, boolean overridden) {
    gone.add(
        new ServiceReport.Gone(Service.of("web", "web", 80), owner, overridden, "", 60 * SECOND));
    return this;
  }

  ExplanationFixture services(String... names) {
    services.addAll(List.of(names));
    return this;
  }

  ExplanationFixture node(String name) {
    nodes.put(name, "10.0.0.9");
    return this;
  }

  ExplanationFixture withoutLeader() {
    leader = false;
    return this;
  }

  ExplanationFixture withoutServers() {
    syncProblem = "No known Consul servers";
    leader = false;
    nodes.clear();
    return this;
  }

  ExplanationFixture neverJoined() {
    knowsServer = false;
    return withoutServers();
  }

  ExplanationFixture onlyPassing() {
    onlyPassing = true;
    return this;
  }

  List<Instance> instances() {
    return instances;
  }

  /** Explains to a reader who may not read the definition files. */
  ExplanationFixture withoutSecrets() {
    showsSecrets = false;
    return this;
  }

  Explanation explain(ExplanationRequest question) {
    return Explainer.explain(
        question,
        new ExplanationInput(
            new ExplanationInput.LocalNode("here", "10.0.0.1", "home", onlyPassing),
            new ExplanationInput.Catalog(
                syncProblem, "", knowsServer, leader, instances, services, nodes, false),
            new ServiceReport(declared, gone),
            files,
            new DnsRules(
                false, (_, _) -> true, false, _ -> new DnsRules.Target(true, false, null, false)),
            0,
            showsSecrets));
  }
}
