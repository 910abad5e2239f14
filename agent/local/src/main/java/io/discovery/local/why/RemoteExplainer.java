package io.discovery.local.why;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.Hidden;
import io.discovery.catalog.registry.Instance;
import io.discovery.document.Durations;
import io.discovery.federation.Reachability;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.explanation.DnsRules;
import io.discovery.localstate.explanation.Explainer;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationInput;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Explains a service of another datacenter from this agent's copy, and tells how old that is. */
final class RemoteExplainer {
  private RemoteExplainer() {}

  static CompletableFuture<Explanation> explain(
      ExplanationRequest request,
      Reachability reach,
      CatalogAccess catalog,
      boolean onlyPassing,
      DnsRules dns) {
    return TopicRead.of(catalog, new Topic.OfService(request.service()))
        .thenApply(
            read -> {
              PublishedState known = read.published();
              if (catalog.hidden(new Topic.OfService(request.service())) != Hidden.NO) {
                return new Explanation(request, List.of(hidden(reach.name())), List.of());
              }
              if (known == null) {
                return new Explanation(
                    request,
                    List.of(
                        step(
                            ExplanationStep.Finding.STOPS,
                            "DNS answers SERVFAIL: " + read.whyMissing())),
                    List.of());
              }
              return explain(
                  request,
                  reach,
                  known.snapshot().registry().instances(request.service()),
                  catalog.lastContactMillis(),
                  onlyPassing,
                  dns);
            });
  }

  private static Explanation explain(
      ExplanationRequest request,
      Reachability reach,
      List<Instance> instances,
      long ageMillis,
      boolean onlyPassing,
      DnsRules dns) {
    List<ExplanationStep> steps = new ArrayList<>();
    if (reach.leader().isEmpty()) {
      steps.add(
          step(
              ExplanationStep.Finding.NOTE,
              "the answer is up to %s old, because datacenter %s %s"
                  .formatted(
                      Durations.format(Duration.ofSeconds(Math.ceilDiv(ageMillis, 1_000))),
                      reach.name(),
                      reach.reachable()
                          ? "has no leader"
                          : "cannot be reached (" + reach.problem() + ")")));
    }
    // No instance is on this node, whatever the name of its node is.
    ExplanationInput input =
        new ExplanationInput(
            new ExplanationInput.LocalNode("", "", reach.name(), onlyPassing),
            new ExplanationInput.Catalog(
                "", "", true, instances, new TreeSet<>(), new TreeMap<>(), false),
            new ServiceReport(List.of(), List.of()),
            List.of(),
            dns,
            System.currentTimeMillis(),
            /* showsSecrets= */ false);
    List<InstanceExplanation> chains = Explainer.explain(request, input).chains();
    if (chains.isEmpty()) {
      steps.add(
          new ExplanationStep(
              ExplanationStep.Link.REGISTRATION,
              ExplanationStep.Finding.STOPS,
              "datacenter "
                  + reach.name()
                  + " has no such instance, or the DNS token has no permission to"
                  + " read it",
              "in that datacenter, run \"discovery why\" on the machine that should have the"
                  + " service"));
    }
    return new Explanation(request, steps, chains);
  }

  private static ExplanationStep hidden(String datacenter) {
    return new ExplanationStep(
        ExplanationStep.Link.ACCESS,
        ExplanationStep.Finding.STOPS,
        "other datacenters read "
            + datacenter
            + " with the DNS token of its servers, which may not read this service or its nodes",
        "on the servers there, set acl.tokens.dns to a token with that permission");
  }

  private static ExplanationStep step(ExplanationStep.Finding finding, String text) {
    return new ExplanationStep(
        ExplanationStep.Link.CLUSTER,
        finding,
        text,
        "check the network to that datacenter and its servers; run: discovery operator"
            + " datacenters");
  }
}
