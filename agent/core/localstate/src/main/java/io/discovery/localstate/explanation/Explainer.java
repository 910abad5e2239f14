package io.discovery.localstate.explanation;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Explains from the collected input why a service is answered or not. No side effects. */
public final class Explainer {
  /** The remedy for an agent that knows no server. */
  public static final String JOIN =
      "list the servers in retry_join (with Puppet, a parameter of the class discovery), or run:"
          + " discovery join ADDRESS";

  private final ExplanationRequest question;
  private final ExplanationInput evidence;
  private final InstanceSteps instances;
  private final List<ExplanationStep> steps = new ArrayList<>();
  private final List<InstanceExplanation> chains = new ArrayList<>();

  private Explainer(ExplanationRequest question, ExplanationInput evidence) {
    this.question = question;
    this.evidence = evidence;
    this.instances = new InstanceSteps(question, evidence);
  }

  /** Explains why the service is answered or not. */
  public static Explanation explain(ExplanationRequest question, ExplanationInput evidence) {
    return new Explainer(question, evidence).explain();
  }

  private Explanation explain() {
    String ownDatacenter = evidence.here().datacenter();
    String requestedDatacenter = question.datacenter();
    if (!requestedDatacenter.isEmpty()
        && !FoldedNames.fold(requestedDatacenter).equals(FoldedNames.fold(ownDatacenter))) {
      steps.add(
          Link.QUESTION.stops(
              "this agent answers for the datacenter \""
                  + ownDatacenter
                  + "\", not for \""
                  + requestedDatacenter
                  + '"',
              "ask an agent of that datacenter, or leave the datacenter out of the name"));
      return new Explanation(question, steps, chains);
    }
    cluster();
    AnswerSteps.ofService(question, evidence).ifPresent(steps::add);
    registered();
    declaredOnly();
    refused();
    if (isRequested(evidence.here().node())) {
      evidence
          .local()
          .strays()
          .forEach(it -> steps.add(Link.DEFINITION.note(it.text(), it.remedy())));
    }
    if (chains.isEmpty()) {
      gone();
    }
    if (chains.isEmpty() && steps.stream().noneMatch(ExplanationStep::stops)) {
      notFound();
    }
    return new Explanation(question, steps, chains);
  }

  private void cluster() {
    ExplanationInput.Catalog catalog = evidence.catalog();
    if (!catalog.refusal().isEmpty()) {
      steps.add(ServerRefusal.step(catalog.refusal()));
    } else if (!catalog.knowsServer()) {
      steps.add(Link.CLUSTER.note("this client agent knows no server", JOIN));
    } else if (!catalog.problem().isEmpty()) {
      steps.add(
          Link.CLUSTER.note(
              "this agent cannot get current data from the servers ("
                  + catalog.problem()
                  + "), so the following may be out of date",
              "check which servers are running: discovery members"));
    } else if (!catalog.leader()) {
      steps.add(
          Link.CLUSTER.note(
              "the cluster has no leader, so it returns the last known data and accepts no changes",
              "check which servers are running, and start the others: discovery members"));
    }
  }

  private boolean isRequested(String node) {
    return question.node().isEmpty()
        || FoldedNames.fold(question.node()).equals(FoldedNames.fold(node));
  }

  private boolean isLocalNode(String node) {
    return FoldedNames.fold(node).equals(FoldedNames.fold(evidence.here().node()));
  }

  private void registered() {
    for (Instance instance : evidence.catalog().instances()) {
      String node = instance.node().value().name();
      if (isRequested(node)) {
        boolean here = isLocalNode(node);
        Optional<ServiceReport.Declared> own =
            here ? declared(instance.service().value().id()) : Optional.empty();
        chains.add(instances.registered(instance, here, own));
      }
    }
  }

  private Optional<ServiceReport.Declared> declared(String id) {
    return evidence.local().declared().stream()
        .filter(each -> each.service().id().equals(id))
        .findFirst();
  }

  private void declaredOnly() {
    if (!isRequested(evidence.here().node())) {
      return;
    }
    Set<String> known = new HashSet<>();
    for (Instance instance : evidence.catalog().instances()) {
      if (isLocalNode(instance.node().value().name())) {
        known.add(instance.service().value().id());
      }
    }
    for (ServiceReport.Declared each : evidence.local().declared()) {
      if (!known.contains(each.service().id())) {
        chains.add(instances.unregistered(each));
      }
    }
  }

  /** Adds refused files that contain the service's name and of which nothing is in effect. */
  private void refused() {
    if (!isRequested(evidence.here().node())) {
      return;
    }
    for (ExplanationInput.File file : evidence.files()) {
      boolean inEffect =
          evidence.local().declared().stream()
              .anyMatch(each ->
                  DefinitionLocations.isFrom(each, file)
                      || DefinitionLocations.isReportedByCheck(each, file));
      if (file.named() && !file.problems().isEmpty() && !inEffect) {
        chains.add(here(file.path(), DefinitionLocations.refusal(file)));
      }
    }
  }

  private InstanceExplanation here(String id, ExplanationStep step) {
    ExplanationInput.LocalNode here = evidence.here();
    return new InstanceExplanation(here.node(), here.address(), id, "", true, List.of(step));
  }

  private void gone() {
    if (isRequested(evidence.here().node())) {
      for (ServiceReport.Gone each : evidence.local().gone()) {
        chains.add(here(each.service().id(), DefinitionLocations.departure(each)));
      }
    }
  }

  /** Explains that no node has such a service. */
  private void notFound() {
    String service = question.service();
    ExplanationInput.Catalog catalog = evidence.catalog();
    boolean noData = catalog.services().isEmpty() && catalog.nodes().isEmpty();
    if (noData && !catalog.problem().isEmpty() && !isLocalNode(question.node())) {
      steps.add(
          Link.QUESTION.stops(
              "this agent has no information about a service \"" + service + '"',
              catalog.knowsServer()
                  ? "restore the connection to the servers, then ask again"
                  : JOIN));
      return;
    }
    if (!question.node().isEmpty()) {
      onRequestedNode();
      return;
    }
    Set<String> names = new TreeSet<>(catalog.services());
    names.remove(service);
    List<String> near = NearNames.of(service, names);
    boolean partial = evidence.dns().partial();
    String ask =
        partial
            ? "run the same command on a server, which knows whether a permission is missing"
            : "if a file on another node declares it, ask about that node: "
                + ShellWords.of("discovery", "why", service, "-node", "NODE");
    steps.add(
        Link.QUESTION.stops(
            (partial
                    ? "this agent has received no instance of \""
                    : "no node has registered a service \"")
                + service
                + '"',
            near.isEmpty() ? ask : "did you mean " + String.join(" or ", near) + "? Or " + ask));
  }

  private void onRequestedNode() {
    String node = question.node();
    if (isLocalNode(node)) {
      chains.add(
          here(
              "",
              Link.DEFINITION.stops(
                  "nothing on " + node + " declares a service \"" + question.service() + '"',
                  remedyWithoutDefinition())));
      return;
    }
    for (Map.Entry<String, String> known : evidence.catalog().nodes().entrySet()) {
      if (FoldedNames.fold(known.getKey()).equals(FoldedNames.fold(node))) {
        ExplanationStep step =
            Link.REGISTRATION.stops(
                known.getKey() + " has registered no service \"" + question.service() + '"',
                "run this on that node: " + ShellWords.of("discovery", "why", question.service()));
        chains.add(
            new InstanceExplanation(
                known.getKey(), known.getValue(), "", "", false, List.of(step)));
        return;
      }
    }
    if (evidence.catalog().nodeLeft()) {
      steps.add(
          Link.NODE.stops(
              node + " is down: its agent has left the cluster",
              "run this on that node: discovery doctor"));
      return;
    }
    List<String> near = NearNames.of(node, evidence.catalog().nodes().keySet());
    steps.add(
        Link.QUESTION.stops(
            "there is no node \"" + node + '"',
            near.isEmpty()
                ? "\"discovery catalog nodes\" lists all nodes"
                : "did you mean " + String.join(" or ", near) + "?"));
  }

  private String remedyWithoutDefinition() {
    long refused = evidence.files().stream().filter(file -> !file.problems().isEmpty()).count();
    return refused == 0
        ? "write a definition file, and check it with \"discovery validate\""
        : "the agent refuses "
            + refused
            + " of its files, and a refused file might declare the service; check the files with"
            + " \"discovery validate\"";
  }
}
