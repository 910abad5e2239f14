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
import io.discovery.localstate.explanation.ExplanationStep.Link;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Explains a service of another datacenter from this agent's copy, and tells how old that is. */
final class RemoteExplainer {
  private static final String REMEDY =
      "check the network to that datacenter and its servers; run: discovery operator datacenters";

  private RemoteExplainer() {}

  static CompletableFuture<Explanation> explain(
      ExplanationRequest request,
      Reachability reach,
      CatalogAccess catalog,
      boolean onlyPassing,
      DnsRules dns) {
    Topic topic = new Topic.OfService(request.service());
    return TopicRead.of(catalog, topic)
        .thenApply(read -> {
          if (catalog.hidden(topic) != Hidden.NO) {
            return Explanation.stopped(request, hidden(reach.name()));
          }
          PublishedState known = read.published();
          if (known == null) {
            String text = "DNS answers SERVFAIL: " + read.whyMissing();
            return Explanation.stopped(request, Link.CLUSTER.stops(text, REMEDY));
          }
          List<Instance> instances = known.snapshot().registry().instances(request.service());
          return explain(request, reach, instances, catalog.lastContactMillis(), onlyPassing, dns);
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
      String age = Durations.format(Duration.ofSeconds(Math.ceilDiv(ageMillis, 1_000)));
      String why =
          reach.reachable() ? "has no leader" : "cannot be reached (" + reach.problem() + ")";
      String text =
          "the answer is up to %s old, because datacenter %s %s".formatted(age, reach.name(), why);
      steps.add(Link.CLUSTER.note(text, REMEDY));
    }
    // No instance is on this node, whatever the name of its node is.
    ExplanationInput input =
        new ExplanationInput(
            new ExplanationInput.LocalNode("", "", reach.name(), onlyPassing),
            new ExplanationInput.Catalog(
                "", "", true, true, instances, new TreeSet<>(), new TreeMap<>(), false),
            new ServiceReport(List.of(), List.of()),
            List.of(),
            dns,
            System.currentTimeMillis(),
            /* showsSecrets= */ false);
    List<InstanceExplanation> chains = Explainer.explain(request, input).chains();
    if (chains.isEmpty()) {
      steps.add(
          Link.REGISTRATION.stops(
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
    return Link.ACCESS.stops(
        "other datacenters read "
            + datacenter
            + " with the DNS token of its servers, which may not read this service or its nodes",
        "on the servers there, set acl.tokens.dns to a token with that permission");
  }
}
