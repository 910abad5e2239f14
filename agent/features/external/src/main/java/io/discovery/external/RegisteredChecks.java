package io.discovery.external;

import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.LogText;
import io.discovery.external.part.ExternalService;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.type.TypeReference;

/**
 * Finds the checks that clients have registered with a definition for consul-esm, and that this
 * server may run. Belongs to one thread.
 */
final class RegisteredChecks {
  private static final System.Logger LOG = System.getLogger("io.discovery.external");

  /** What is read of a definition. Nothing else can make the server do anything. */
  private static final List<String> KEYS =
      List.of(
          "HTTP",
          "Method",
          "Body",
          "Header",
          "TLSServerName",
          "TLSSkipVerify",
          "TCP",
          "TCPUseTLS",
          "UDP",
          "GRPC",
          "GRPCUseTLS",
          "H2PING",
          "H2PingUseTLS",
          "Interval",
          "Timeout");

  /** A definition without any of these, such as one with a TTL, waits for reports instead. */
  private static final List<String> KINDS =
      List.of("HTTP", "TCP", "UDP", "GRPC", "H2PING", "ScriptArgs", "OSService");

  /** Why a check is refused. */
  static final String REFUSAL =
      "the check is not a valid network check, or external_check_targets does not list its host";

  /** For a definition without one. */
  private static final String INTERVAL = "30s";

  private final AllowedTargets targets;
  private Map<Given, Optional<ExternalDeclaration>> known = Map.of();

  private volatile List<Refused> refused = List.of();

  /** A check with something to run, which this server does not run. */
  record Refused(String node, String id) {}

  private record Given(String node, String id, String definition) {}

  RegisteredChecks(AllowedTargets targets) {
    this.targets = targets;
  }

  List<ExternalDeclaration> in(Registry registry) {
    Map<Given, Optional<ExternalDeclaration>> found = new LinkedHashMap<>();
    for (NodeEntry node : registry.nodes().values()) {
      // An agent runs its own checks, and Consul those of a mirrored node.
      if (node.checks().containsKey(Check.SERF_HEALTH) || Mirrored.markerOn(node, "") != null) {
        continue;
      }
      for (Versioned<Check> each : node.checks().values()) {
        Given given =
            new Given(
                node.node().value().name(), each.value().id(), each.value().externalDefinition());
        if (!given.definition().isEmpty()) {
          found.put(given, known.containsKey(given) ? known.get(given) : read(given));
        }
      }
    }
    if (!found.keySet().equals(known.keySet())) {
      refused =
          found.entrySet().stream()
              .filter(each -> each.getValue().isEmpty())
              .map(Map.Entry::getKey)
              .filter(each -> !Collections.disjoint(members(each).keySet(), KINDS))
              .map(each -> new Refused(each.node(), each.id()))
              .toList();
    }
    known = found;
    return found.values().stream().flatMap(Optional::stream).toList();
  }

  /** As the latest search found them. Any thread. */
  List<Refused> refused() {
    return refused;
  }

  private static Map<String, Json.Raw> members(Given given) {
    return Json.read(
        given.definition().getBytes(StandardCharsets.UTF_8),
        new TypeReference<Map<String, Json.Raw>>() {});
  }

  private Optional<ExternalDeclaration> read(Given given) {
    Map<String, Object> body = new TreeMap<>(members(given));
    body.keySet().retainAll(KEYS);
    body.putAll(Map.of("ID", given.id(), "Name", given.id()));
    body.putIfAbsent("Interval", INTERVAL);
    if (body.containsKey("HTTP")) {
      body.put("DisableRedirects", true);
    }
    if (DefinitionParser.check(given.id(), Json.write(body), /* scriptChecks= */ false)
            instanceof ParseResult.Accepted<CheckDefinition> accepted
        && targets.allows(accepted.value().kind())) {
      CheckDefinition check = accepted.value();
      String digest = ExternalDeclaration.digest(given.node(), given.id(), given.definition());
      return Optional.of(
          new ExternalDeclaration(
              new ExternalService(
                  given.node(),
                  "",
                  null,
                  List.of(ExternalDeclaration.initial(check)),
                  List.of(),
                  false,
                  "",
                  digest,
                  ""),
              List.of(check)));
    }
    LOG.log(
        System.Logger.Level.WARNING,
        "the servers do not run the external check %s of node %s: %s"
            .formatted(LogText.value(given.id()), LogText.value(given.node()), REFUSAL));
    return Optional.empty();
  }
}
