package io.discovery.external;

import io.discovery.catalog.registry.Service;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.external.core.ExternalChecks;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import io.discovery.local.DefinitionWriter;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The keys {@code external_services} and {@code external_check_targets}. */
final class ExternalKeys {
  private static final int MAX_CHECKS = 32;
  private static final int MAX_RUNNERS = 16;
  private static final String NODE = "[A-Za-z0-9][A-Za-z0-9_.-]{0,252}";

  static final ConfigSection SECTION =
      new ConfigSection()
          .describe(
              "external_check_targets",
              "Networks and host names that servers may contact when they run checks registered"
                  + " for consul-esm. See docs/integrate/external.md.");

  static final ConfigKey<List<String>> TARGETS =
      SECTION.list("external_check_targets", AllowedTargets::read);

  static final FollowedKey<Entries<ExternalDeclaration>> SERVICES =
      SECTION.entries(
          ConfigSection.Readers.AGENTS,
          "external_services",
          "Services on machines without an agent, declared on servers. See"
              + " docs/integrate/external.md.",
          ExternalState.MAX_ENTRIES,
          ExternalKeys::service,
          (one, other) -> conflict(one.declared(), other.declared()));

  private ExternalKeys() {}

  private static String conflict(ExternalService one, ExternalService other) {
    if (!one.node().equalsIgnoreCase(other.node())) {
      return "";
    }
    if (one.key().equals(other.key())) {
      return "has the same node and id as";
    }
    return one.checks().stream().anyMatch(each -> other.hasCheck(each.id()))
        ? "has the same node and check id as"
        : "";
  }

  /** Reads one entry; the result is valid only if no problem was added. */
  static ExternalDeclaration service(Fields fields) {
    String node = fields.text("node", "");
    if (!node.matches(NODE)) {
      fields.refuse(
          "node",
          "is not the name of a machine",
          "write a host name such as \"node\": \"db1.example.lan\"");
    }
    List<String> runOn = fields.textList("run_on");
    if (runOn.size() > MAX_RUNNERS
        || runOn.stream().anyMatch(each -> !each.matches("\\P{Cntrl}{1,255}"))) {
      fields.refuse(
          "run_on",
          "has too many names, or an invalid name",
          "write up to " + MAX_RUNNERS + " names of agents");
    }
    boolean confirm = fields.bool("confirm", false);
    if (confirm && runOn.size() == 1) {
      fields.refuse(
          "confirm", "needs a second machine", "list two agents in run_on, or remove this key");
    }
    ServiceDefinition given = DefinitionParser.service(fields);
    Service own = given.service();
    String address = own.address().isEmpty() ? node : own.address();
    Service service =
        new Service(
            own.id(),
            own.name(),
            own.tags(),
            address,
            own.port(),
            own.taggedAddresses(),
            own.meta(),
            own.weights(),
            false);
    String json =
        isRunnable(fields, given)
            ? new String(DefinitionWriter.service(given), StandardCharsets.UTF_8)
            : "";
    if (json.length() > ExternalState.MAX_DEFINITION) {
      fields.refuse(
          "",
          "is longer than " + ExternalState.MAX_DEFINITION + " characters",
          "shorten its metadata or its checks");
    }
    boolean hasPrograms =
        given.checks().stream().anyMatch(each -> each.kind() instanceof CheckKind.Script);
    return new ExternalDeclaration(
        new ExternalService(
            node,
            address,
            service,
            given.checks().stream().map(ExternalDeclaration::initial).toList(),
            runOn,
            confirm,
            hasPrograms ? "" : json,
            ExternalDeclaration.digest(node, runOn, confirm, json),
            fields.problems().source()),
        given.checks());
  }

  private static boolean isRunnable(Fields fields, ServiceDefinition given) {
    if (given.announce() != AnnouncePolicy.AT_ONCE || given.service().enableTagOverride()) {
      fields.refuse(
          "",
          "sets \"announce\" or \"enable_tag_override\", which need an agent on the service's own"
              + " machine",
          "leave out both keys");
    }
    String key = fields.has("checks") ? "checks" : "check";
    if (given.checks().size() > MAX_CHECKS) {
      fields.refuse(key, "has more than " + MAX_CHECKS + " entries", "remove some");
    }
    for (CheckDefinition each : given.checks()) {
      boolean runs =
          ExternalChecks.isOfNetwork(each.kind()) || each.kind() instanceof CheckKind.Script;
      // A check that is refused already has a placeholder for its kind.
      if (!runs && fields.problems().none()) {
        fields.refuse(
            key,
            "has a "
                + each.kind().type()
                + " check, which needs an agent on the service's own machine",
            "use a check with \"tcp\", \"udp\", \"http\", \"grpc\", \"h2ping\" or \"args\"");
      }
      if (!each.handling().deregisterAfter().isZero()) {
        fields.refuse(
            key,
            "sets deregister_critical_service_after, but an external service is never deregistered"
                + " while a file declares it",
            "remove that key");
      }
    }
    return fields.problems().none();
  }
}
