package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;

import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessConfig;
import io.discovery.catalog.registry.Node;
import io.discovery.checks.CheckRunners;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.fixtures.Await;
import io.discovery.local.LocalAgent;
import io.discovery.local.LocalLoop;
import io.discovery.local.RegistrationStore;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.localstate.Settings;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.files.DefinitionSet;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import io.discovery.telemetry.metrics.MetricFamily;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One feature in a {@link RunningApi}, with the real local state. The routes below {@code
 * /v1/agent} that belong to no feature do not see that state; tests use {@link #local}.
 *
 * <p>In all JSON that the methods take, {@code '} stands for {@code "}.
 */
public final class FeatureAgent implements AutoCloseable {
  /** Whether the agent is a server, which then leads. */
  public enum Role {
    CLIENT,
    SERVER
  }

  private record Opened(Feature.Host host, LocalLoop local, Feature.Running feature) {}

  public final RunningApi api;
  private final Opened opened;
  private final FollowedFiles files;

  /**
   * Starts a client agent without ACLs.
   *
   * @param data the data directory
   */
  public FeatureAgent(Feature feature, Path data) {
    this(feature, data, Role.CLIENT, RunningApi.ACCESS, "");
  }

  /**
   * @param hcl keys of the configuration
   */
  public FeatureAgent(Feature feature, Path data, Role role, AccessConfig access, String hcl) {
    this(feature, data, role, access, hcl, _ -> {});
  }

  /** Starts a client agent without ACLs whose feature finds what {@code prepare} has written. */
  public FeatureAgent(Feature feature, Path data, Consumer<FeatureAgent> prepare) {
    this(feature, data, Role.CLIENT, RunningApi.ACCESS, "", prepare);
  }

  private FeatureAgent(
      Feature feature,
      Path data,
      Role role,
      AccessConfig access,
      String hcl,
      Consumer<FeatureAgent> prepare) {
    ConfigSchema schema = CoreKeys.with(feature.sections());
    AgentConfig config = config(schema, hcl);
    Feature.Server server =
        role == Role.SERVER
            ? new Feature.Server(
                PublishedState::knownLeader,
                () -> true,
                () -> false,
                new AppliedEntries(),
                new EarlierStates())
            : null;
    CompletableFuture<Opened> opening = new CompletableFuture<>();
    api =
        new RunningApi(
            access,
            (parts, vertx) -> {
              ((MemoryCatalog) parts.catalog()).add(feature.parts());
              CheckRunners runners = new CheckRunners(vertx, data, "consul", "127.0.0.1");
              LocalLoop local = local(parts, vertx, runners, data);
              Feature.Host host =
                  new Feature.Host(config, data, with(parts, local), server, vertx, runners);
              Feature.Running running = feature.open(host);
              opening.complete(new Opened(host, local, running));
              return List.of(running);
            });
    opened = opening.join();
    files = new FollowedFiles(schema);
    Await.result(local().start());
    local().catalogReady();
    Await.result(local().definitionsInEffect(new TreeMap<>(), /* incomplete= */ false));
    feature().use(files.inEffect());
    prepare.accept(this);
    feature().start(new Feature.Serving(api.api(), api.api().loop(), api.api()::reads, _ -> {}));
  }

  /** Starts a client agent whose ACLs deny by default; see {@link #token}. */
  public static FeatureAgent withAcls(Feature feature, Path data) {
    AccessConfig access = RunningApi.DENYING;
    FeatureAgent agent = new FeatureAgent(feature, data, Role.CLIENT, access, "");
    agent.put("/v1/acl/bootstrap", "{'BootstrapSecret': '" + AclApi.ADMIN + "'}");
    return agent;
  }

  private static AgentConfig config(ConfigSchema schema, String hcl) {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    if (!hcl.isEmpty()) {
      options.hcl.add(hcl.replace('\'', '"'));
    }
    try {
      return ConfigReader.read(schema, options);
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }

  private static LocalLoop local(AgentParts parts, Vertx vertx, CheckRunners runners, Path data) {
    Node node =
        new Node(
            RunningApi.NODE, RunningApi.NODE_ID, "127.0.0.1", new TreeMap<>(), new TreeMap<>());
    return new LocalLoop(
        vertx,
        parts.catalog(),
        runners,
        new PuppetRuns(data.resolve("puppet"), data.resolve("proc")),
        new RegistrationStore(data, true),
        new Settings(node, Declaration.NONE, Duration.ZERO, 1));
  }

  private static AgentParts with(AgentParts of, LocalAgent local) {
    return new AgentParts(
        of.settings(),
        of.backend(),
        of.info(),
        of.gossip(),
        local,
        of.explainer(),
        of.lifecycle(),
        of.metrics(),
        of.lookups());
  }

  public AgentParts parts() {
    return opened.host().parts();
  }

  public LocalLoop local() {
    return opened.local();
  }

  public Feature.Running feature() {
    return opened.feature();
  }

  /** The option of the verbs that names this agent. */
  public String addressOption() {
    return "-http-addr=127.0.0.1:" + api.port();
  }

  /** Gives a file of the configuration directory this content. */
  public void writeFile(String name, String json) {
    observe(name, new DefinitionSet.PathState.Contents(bytes(json)));
  }

  public void removeFile(String name) {
    observe(name, new DefinitionSet.PathState.Gone());
  }

  private void observe(String name, DefinitionSet.PathState state) {
    var _ = files.observe(0, new TreeMap<>(Map.of("/etc/discovery/conf.d/" + name, state)));
    feature().use(files.inEffect());
  }

  /** Registers a service of this agent, and waits until the catalog has it. */
  public void registerLocal(String json) {
    ParseResult<ServiceDefinition> parsed = DefinitionParser.service("test", bytes(json), false);
    if (!(parsed instanceof ParseResult.Accepted<ServiceDefinition> accepted)) {
      throw new AssertionError(parsed);
    }
    Await.result(local().register(accepted.value(), true));
  }

  /** Sends a write that must succeed; with ACLs, as their manager. Returns the answer. */
  public String put(String target, String json) {
    return assertStatus(
        200, api.send("PUT", target, json.replace('\'', '"'), "X-Consul-Token", AclApi.ADMIN));
  }

  /** Sends a read that must succeed; with ACLs, as their manager. Returns the answer. */
  public String get(String target) {
    return assertStatus(200, api.send("GET", target, "", "X-Consul-Token", AclApi.ADMIN));
  }

  /** Creates a token with these rules, and returns its secret. */
  public String token(String rules) {
    String secret = UUID.randomUUID().toString();
    String name = "policy-" + UUID.randomUUID();
    put(
        "/v1/acl/policy",
        "{'Name': '%s', 'Rules': '%s'}".formatted(name, rules.replace("'", "\\'")));
    put(
        "/v1/acl/token",
        "{'SecretID': '%s', 'Policies': [{'Name': '%s'}]}".formatted(secret, name));
    return secret;
  }

  /** The values of one of the feature's metrics, by their labels, which are joined by commas. */
  public Map<String, Double> metric(MetricFamily metric) {
    MetricValues values = new MetricValues();
    feature().collect(values);
    Map<String, Double> found = new TreeMap<>();
    values.of(metric).forEach(it -> found.put(String.join(",", it.labels().values()), it.value()));
    return found;
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    feature().close();
    Await.result(local().stop());
    api.close();
  }
}
