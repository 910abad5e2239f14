package io.discovery.local.why;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.federation.Reachability;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.explanation.DnsRules;
import io.discovery.localstate.explanation.Explainer;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationInput;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import io.discovery.localstate.explanation.ServerRefusal;
import io.discovery.runtime.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains why DNS and HTTP return a service or omit it, as far as this agent knows. Instances on
 * its own node are followed from the definition file on, all others from the catalog. Any thread.
 *
 * @param domains DNS domains in which names may end
 * @param recursors whether DNS resolves other names
 * @param refused definition files that are refused, in part or as a whole, with their problems
 * @param format of the definition files
 * @param serverService name of the servers' service
 * @param hasLeft whether the member with a name has left
 * @param stored what DNS answers from the disk; fails if that is nothing
 */
public record ServiceExplainer(
    ExplanationInput.LocalNode here,
    List<String> domains,
    boolean recursors,
    CatalogAccess catalog,
    LocalAgent local,
    Supplier<SortedMap<String, List<Problem>>> refused,
    FileFormat format,
    String serverService,
    Predicate<String> hasLeft,
    Function<Topic.Subscribable, CompletableFuture<Snapshot>> stored) {

  /** For an agent with this configuration. */
  public static ServiceExplainer of(
      AgentConfig config,
      CatalogAccess catalog,
      LocalAgent local,
      Supplier<SortedMap<String, List<Problem>>> refused,
      Predicate<String> hasLeft,
      Function<Topic.Subscribable, CompletableFuture<Snapshot>> stored) {
    ExplanationInput.LocalNode here =
        new ExplanationInput.LocalNode(
            config.nodeName(),
            config.advertiseAddress(),
            config.datacenter(),
            config.get(DnsKeys.ONLY_PASSING));

    return new ServiceExplainer(
        here,
        config.get(DnsKeys.DOMAINS),
        !config.get(DnsKeys.RECURSORS).isEmpty(),
        catalog,
        local,
        refused,
        config.format(),
        config.get(ServerKeys.SERVICE),
        hasLeft,
        stored);
  }

  /** Parses the name of a service, or a complete DNS name. */
  public ExplanationRequest question(String name, String node) {
    return ExplanationRequest.of(name, node, domains);
  }

  /**
   * Explains the service. If something cannot be determined, the explanation says so.
   *
   * @param showsSecrets whether the reader may read the definition files
   */
  public CompletableFuture<Explanation> explain(
      ExplanationRequest request, IdentitySource identities, boolean showsSecrets) {
    AgentDns dns = dns(identities);
    return explain(request, new Topic.OfService(request.service()), dns, dns.rules(), showsSecrets);
  }

  /** Explains the instances that a topic contains. */
  CompletableFuture<Explanation> explain(
      ExplanationRequest request, Topic topic, AgentDns dns, DnsRules rules, boolean showsSecrets) {
    CatalogReading reading = new CatalogReading();
    CompletableFuture<ExplanationInput.Catalog> known = readCatalog(request, topic, reading);
    return local
        .serviceReport(request.service())
        .thenCombineAsync(
            known,
            (report, inCatalog) -> {
              List<ExplanationInput.File> files =
                  DefinitionFiles.relevantTo(request.service(), report, refused.get(), format);
              return withDnsProblems(
                  dns.awaitsPermissions() && !reading.fromDisk,
                  Explainer.explain(
                      request,
                      new ExplanationInput(
                          here,
                          inCatalog,
                          report,
                          files,
                          rules,
                          System.currentTimeMillis(),
                          showsSecrets)));
            },
            Threads.forFiles("why"))
        .toCompletableFuture();
  }

  /** Explains a service of another datacenter; null if the request names none that is known. */
  public @Nullable CompletableFuture<Explanation> explainRemote(
      ExplanationRequest request, Datacenters others, IdentitySource identities) {
    String name = FoldedNames.fold(request.datacenter());
    Reachability reach = others.reach(name);
    CatalogAccess copy = others.catalog(name);
    return reach == null || copy == null
        ? null
        : RemoteExplainer.explain(
            request, reach, copy, here.onlyPassing(), dns(identities).rules());
  }

  AgentDns dns(IdentitySource identities) {
    return new AgentDns(domains, recursors, identities, catalog.ageMillis().isPresent());
  }

  /** Reads a topic of any datacenter from the source that DNS would use. */
  CompletableFuture<TopicRead> read(CatalogAccess from, Topic topic) {
    boolean mayBeStored =
        from.equals(catalog)
            && (topic instanceof Topic.OfService || topic instanceof Topic.OfQuery);
    return TopicRead.of(from, topic)
        .thenCompose(read ->
            mayBeStored && (read.published() == null || !from.hasCaughtUp())
                ? read.orStored(stored.apply((Topic.Subscribable) topic))
                : CompletableFuture.completedFuture(read));
  }

  String datacenter() {
    return here.datacenter();
  }

  /** Whether this is the name of the service that consists of the servers. */
  public boolean isServerService(String name) {
    return name.equalsIgnoreCase(serverService);
  }

  /** Adds what makes the names of all services fail. */
  private Explanation withDnsProblems(boolean awaitsPermissions, Explanation found) {
    List<ExplanationStep> steps = new ArrayList<>(found.steps());
    if (awaitsPermissions) {
      steps.add(
          Link.ACCESS.stops(
              "DNS answers SERVFAIL, because no server has told this agent yet which services and"
                  + " nodes the DNS token may read",
              remedyWithoutAnswer()));
    }
    for (Check check : local.views().now().checks().values()) {
      // A check without output has not run yet.
      if (check.type().equals(CheckKind.Resolver.TYPE)
          && check.status() == CheckStatus.CRITICAL
          && !check.output().isEmpty()) {
        steps.add(
            Link.RESOLVER.note(
                "programs on " + here.node() + " cannot resolve any service name",
                "fix what the resolver check found: " + check.output()));
      }
    }
    return new Explanation(found.question(), steps, found.chains());
  }

  private String remedyWithoutAnswer() {
    if (!catalog.refusal().isEmpty()) {
      return ServerRefusal.REMEDY;
    }
    return catalog.knowsServer()
        ? "check which servers are running: discovery members"
        : Explainer.JOIN;
  }

  private CompletableFuture<ExplanationInput.Catalog> readCatalog(
      ExplanationRequest request, Topic topic, CatalogReading reading) {
    return read(topic, reading)
        .thenCompose(_ -> {
          if (reading.published == null) {
            return CompletableFuture.completedFuture(reading);
          }
          reading.instances = reading.published.snapshot().registry().instances(request.service());
          boolean there = reading.instances.stream().anyMatch(each -> isOn(each, request.node()));
          if (there || reading.fromDisk) {
            return CompletableFuture.completedFuture(reading);
          }
          return read(request.node().isEmpty() ? new Topic.Services() : new Topic.Nodes(), reading);
        })
        .thenApply(read ->
            read.result(catalog, !request.node().isEmpty() && hasLeft.test(request.node())));
  }

  private static boolean isOn(Instance instance, String node) {
    return node.isEmpty() || instance.node().value().name().equalsIgnoreCase(node);
  }

  /** What has been read of the catalog so far. */
  private static final class CatalogReading {
    @Nullable PublishedState published;
    List<Instance> instances = List.of();
    String problem = "";
    boolean fromDisk;

    ExplanationInput.Catalog result(CatalogAccess from, boolean nodeLeft) {
      SortedSet<String> services = new TreeSet<>();
      SortedMap<String, String> nodes = new TreeMap<>();
      if (published != null) {
        for (ServiceEntry entry : published.snapshot().registry().services().values()) {
          services.add(entry.name());
        }
        for (NodeEntry entry : published.snapshot().registry().nodes().values()) {
          nodes.put(entry.node().value().name(), entry.node().value().address());
        }
      }
      boolean leader = published != null && published.knownLeader();
      return new ExplanationInput.Catalog(
          problem,
          from.refusal(),
          from.knowsServer(),
          leader,
          instances,
          services,
          nodes,
          nodeLeft);
    }
  }

  /** Reads a topic, from servers if it is not available here. A failure is recorded. */
  private CompletableFuture<CatalogReading> read(Topic topic, CatalogReading into) {
    return read(catalog, topic)
        .thenApply(read -> {
          if (!read.failure().isEmpty()) {
            into.problem = read.failure();
          }
          into.fromDisk |= read.fromDisk();
          PublishedState published = read.published();
          if (published != null) {
            into.published = published;
            if (catalog.ageMillis().isPresent() && !published.knownLeader()) {
              into.problem = "no reachable server knows a leader";
            }
          }
          return into;
        });
  }
}
