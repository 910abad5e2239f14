package io.discovery.localstate.explanation;

import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.ServiceReport.Measured;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the steps of one instance. */
final class InstanceSteps {
  private static final String RESERVED =
      "correct the definition, or the ACL policy on the servers; see \"discovery reservations\"";

  private final ExplanationRequest question;
  private final ExplanationInput evidence;
  private final QuerySelection rules;
  private final InstanceSelection selection;
  private final AnswerSteps answer;

  InstanceSteps(ExplanationRequest question, ExplanationInput evidence) {
    this.question = question;
    this.evidence = evidence;
    QuerySelection ofQuery = question.selection();
    rules =
        ofQuery != null
            ? ofQuery
            : QuerySelection.ofHealth(question.service(), evidence.here().onlyPassing(), List.of());
    // What DNS may not read does not count for the threshold either.
    List<Instance> visible =
        evidence.catalog().instances().stream().filter(evidence.dns()::mayRead).toList();
    selection =
        InstanceSelection.of(visible.stream().map(rules::judged).toList(), rules.onlyPassing());
    boolean anyIpv4 =
        visible.stream()
            .anyMatch(each ->
                selection.selects(rules.judged(each))
                    && rules.matches(each)
                    && question.matchesTag(each.service().value())
                    && evidence.dns().target(each).ipv4());
    answer = new AnswerSteps(question, evidence.dns(), anyIpv4);
  }

  /**
   * Explains an instance that is in the catalog.
   *
   * @param whole whether the instance is on the node of this agent
   * @param own the agent's own report, if it declares the instance
   */
  InstanceExplanation registered(
      Instance instance, boolean whole, Optional<ServiceReport.Declared> own) {
    String node = instance.node().value().name();
    Service service = instance.service().value();
    List<ExplanationStep> steps = new ArrayList<>();
    own.ifPresent(
        declared -> steps.add(DefinitionLocations.definition(declared, evidence.files())));
    steps.add(
        Link.REGISTRATION.fine(
            "it is in the catalog, last changed at index " + instance.service().modifyIndex()));
    MirrorSteps.of(instance, evidence.now()).ifPresent(steps::add);
    boolean external = !whole && ExternalSteps.applyTo(instance);
    if (external) {
      steps.add(ExternalSteps.of(node));
      steps.addAll(ExternalSteps.withoutResult(instance));
    }
    CheckSteps checks =
        new CheckSteps(
            node,
            service,
            evidence,
            question.selection(),
            selection.selectsForProtection(rules.judged(instance)),
            external);
    for (Versioned<Check> check : instance.checks()) {
      if (!Mirrored.isMarker(check.value()) || hasFinding(check.value())) {
        steps.add(checks.of(measured(check.value(), own)));
      }
    }
    threshold().ifPresent(steps::add);
    steps.addAll(answer.of(instance));
    own.filter(it -> it.refusal() != null).ifPresent(it -> addRefusedChange(it, instance, steps));
    return chain(
        node,
        instance.node().value().address(),
        service,
        instance.effectiveAddress(),
        whole,
        steps);
  }

  /** The refusal is the cause if only what the agent has already corrected stops the instance. */
  private void addRefusedChange(
      ServiceReport.Declared own, Instance instance, List<ExplanationStep> steps) {
    List<ExplanationStep> outdated =
        new ArrayList<>(answer.ofDefinition(instance.service().value()));
    outdated.removeIf(step -> !step.stops());
    boolean corrected =
        !outdated.isEmpty()
            && answer.ofDefinition(own.service()).stream().noneMatch(ExplanationStep::stops);
    if (corrected) {
      steps.removeAll(outdated);
    }
    boolean recovered =
        steps.stream().anyMatch(step -> step.stops() && step.link() == Link.CHECK)
            && own.checks().stream().allMatch(it -> it.check().status() == CheckStatus.PASSING);
    String text =
        "its earlier definition and health are still in effect; the new ones are not registered,"
            + " because "
            + own.problem();
    steps.add(
        corrected || recovered
            ? Link.REGISTRATION.stops(text, remedy(own))
            : Link.REGISTRATION.note(text, remedy(own)));
  }

  private static String remedy(ServiceReport.Declared refused) {
    return refused.reserved()
        ? RESERVED
        : "correct the cause of the refusal; the agent keeps retrying";
  }

  /** The marker of a mirrored service repeats that of its node. */
  private static boolean hasFinding(Check marker) {
    return !marker.serviceId().isEmpty() && !marker.output().isEmpty();
  }

  /** DNS uses the status in the catalog. The agent adds when it measured that status. */
  private static Measured measured(Check check, Optional<ServiceReport.Declared> own) {
    for (Measured each : own.map(ServiceReport.Declared::checks).orElse(List.of())) {
      if (each.check().id().equals(check.id()) && each.check().status() == check.status()) {
        return each;
      }
    }
    return Measured.unknown(check, "");
  }

  /** Explains an instance that is declared on this node, but not in the catalog. */
  InstanceExplanation unregistered(ServiceReport.Declared declared) {
    ExplanationInput.LocalNode here = evidence.here();
    List<ExplanationStep> steps = new ArrayList<>();
    steps.add(DefinitionLocations.definition(declared, evidence.files()));
    steps.add(registration(declared));
    CheckSteps checks =
        new CheckSteps(
            here.node(), declared.service(), evidence, question.selection(), false, false);
    declared.checks().forEach(each -> steps.add(checks.of(each)));
    steps.addAll(answer.ofDefinition(declared.service()));
    String own = declared.service().address();
    return chain(
        here.node(),
        here.address(),
        declared.service(),
        own.isEmpty() ? here.address() : own,
        true,
        steps);
  }

  private ExplanationStep registration(ServiceReport.Declared declared) {
    if (declared.refusal() != null) {
      return Link.REGISTRATION.stops(
          "it is not in the catalog, because " + declared.problem(), remedy(declared));
    }
    return switch (declared.syncStatus()) {
      case REGISTERED, IN_PROGRESS ->
          evidence.catalog().leader()
              ? Link.REGISTRATION.stops(
                  "it is being registered now", "wait a moment, then ask again")
              : leaderless("the cluster has no leader");
      case SETTLING ->
          Link.REGISTRATION.stops(
              "it is new, and the agent waits briefly (settle_new) in case another file declares a"
                  + " check for it",
              "wait a moment, then ask again");
      case KEPT ->
          evidence.catalog().leader() && evidence.catalog().problem().isEmpty()
              ? Link.REGISTRATION.stops(
                  "it is not in the catalog, because " + declared.problem(),
                  "see the agent's log; if the catalog entry keeps being overwritten,"
                      + " look for a second agent with the name of this node")
              : leaderless(declared.problem());
    };
  }

  private ExplanationStep leaderless(String why) {
    if (!evidence.catalog().refusal().isEmpty()) {
      return Link.REGISTRATION.stops(
          "it is not registered, because no server accepts this agent", ServerRefusal.REMEDY);
    }
    if (!evidence.catalog().knowsServer()) {
      return Link.REGISTRATION.stops(
          "it is not registered, because this client agent knows no server", Explainer.JOIN);
    }
    return Link.REGISTRATION.stops(
        "it is not registered yet, and the catalog accepts no changes now: " + why,
        "check which servers are running, and start the others: discovery members");
  }

  private Optional<ExplanationStep> threshold() {
    if (selection.threshold() == 0) {
      return Optional.empty();
    }
    String share =
        selection.healthy()
            + " of "
            + selection.counted()
            + " instances are healthy, and the threshold is "
            + selection.threshold()
            + "%";
    return Optional.of(
        selection.protects()
            ? Link.THRESHOLD.note(
                share + "; below this protect_threshold, unhealthy instances are returned, too",
                "repair the unhealthy instances; to keep unhealthy instances out of DNS, set"
                    + " protect_threshold to 0 in the definition of every instance")
            : Link.THRESHOLD.fine(share));
  }

  private static InstanceExplanation chain(
      String node,
      String nodeAddress,
      Service service,
      String host,
      boolean whole,
      List<ExplanationStep> steps) {
    String plain =
        host.indexOf(':') >= 0 && Addresses.literal(host) != null ? "[" + host + "]" : host;
    String address = service.port() == 0 ? host : plain + ":" + service.port();
    return new InstanceExplanation(node, nodeAddress, service.id(), address, whole, steps);
  }
}
