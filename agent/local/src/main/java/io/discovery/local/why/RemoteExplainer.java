package io.discovery.local.why;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Topic;
import io.discovery.document.Durations;
import io.discovery.federation.Reachability;
import io.discovery.localstate.ServiceReport;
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
import java.util.concurrent.TimeUnit;

/** Explains a service of another datacenter from this agent's copy, and tells how old that is. */
final class RemoteExplainer {
  private static final long TIMEOUT_SECONDS = 3;

  private RemoteExplainer() {}

  static CompletableFuture<Explanation> explain(
      ExplanationRequest request, Reachability reach, CatalogAccess catalog, boolean onlyPassing) {
    List<Topic> topics = List.of(new Topic.OfService(request.service()));
    return catalog
        .fetch(topics)
        .toCompletableFuture()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .handle(
            (_, failure) -> {
              PublishedState known = catalog.published(topics);
              if (known == null) {
                String why =
                    failure == null ? "its data is too old" : ServiceExplainer.reason(failure);
                return new Explanation(
                    request,
                    List.of(step(ExplanationStep.Finding.STOPS, "DNS answers SERVFAIL: " + why)),
                    List.of());
              }
              return explain(
                  request,
                  reach,
                  known.snapshot().registry().instances(request.service()),
                  catalog.lastContactMillis(),
                  onlyPassing);
            });
  }

  private static Explanation explain(
      ExplanationRequest request,
      Reachability reach,
      List<Instance> instances,
      long ageMillis,
      boolean onlyPassing) {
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
            new ExplanationInput.Catalog("", true, instances, new TreeSet<>(), new TreeMap<>()),
            new ServiceReport(List.of(), List.of()),
            List.of(),
            System.currentTimeMillis(),
            /* showsSecrets= */ false);
    List<InstanceExplanation> chains = Explainer.explain(request, input).chains();
    if (chains.isEmpty()) {
      steps.add(
          new ExplanationStep(
              ExplanationStep.Link.REGISTRATION,
              ExplanationStep.Finding.STOPS,
              "datacenter " + reach.name() + " has no such instance, or hides it from DNS",
              "run discovery why on the machine there that should have it"));
    }
    return new Explanation(request, steps, chains);
  }

  private static ExplanationStep step(ExplanationStep.Finding finding, String text) {
    return new ExplanationStep(
        ExplanationStep.Link.CLUSTER,
        finding,
        text,
        "check the network to that datacenter and its servers; run discovery operator datacenters");
  }
}
