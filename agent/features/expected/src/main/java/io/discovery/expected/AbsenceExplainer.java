package io.discovery.expected;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.expected.Absence;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Adds the absent instances to an explanation of {@code why}. */
record AbsenceExplainer(AgentParts agent, OwnApi api) {

  /** An explanation must also come while no server answers. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  CompletionStage<Explanation> extend(Explanation found) {
    ExplanationRequest question = found.question();
    boolean here =
        question.datacenter().isEmpty()
            || question.datacenter().equalsIgnoreCase(agent.datacenter());
    return here && !question.service().isEmpty()
        ? absent(question.service()).thenApply(all -> with(found, all))
        : CompletableFuture.completedFuture(found);
  }

  private CompletionStage<List<AbsenceJson>> absent(String service) {
    if (agent.info().identity().server()) {
      return CompletableFuture.completedFuture(
          AbsenceJson.Listing.of(
                  Expectations.absent(agent.state(), service), agent.catalog().wallTimes())
              .instances());
    }
    String target = "/v1/expected/absent?stale&service=" + PercentEncoding.encode(service);
    return api.find(target, AbsenceJson.Listing.class, TIMEOUT)
        .thenApply(found -> found.map(AbsenceJson.Listing::instances).orElse(List.of()));
  }

  private static Explanation with(Explanation found, List<AbsenceJson> absent) {
    List<InstanceExplanation> added =
        absent.stream()
            .filter(each -> isLacking(found, each))
            .map(AbsenceExplainer::explain)
            .toList();
    if (added.isEmpty()) {
      return found;
    }
    // The steps about the question say that the service or the node is unknown.
    return new Explanation(
        found.question(),
        found.steps().stream()
            .filter(each -> each.link() != ExplanationStep.Link.QUESTION)
            .toList(),
        Stream.concat(found.chains().stream(), added.stream()).toList());
  }

  private static boolean isLacking(Explanation found, AbsenceJson instance) {
    String node = found.question().node();
    return (node.isEmpty() || node.equalsIgnoreCase(instance.node()))
        && found.chains().stream()
            .noneMatch(each ->
                each.node().equalsIgnoreCase(instance.node()) && each.id().equals(instance.id()));
  }

  private static InstanceExplanation explain(AbsenceJson of) {
    String remedy =
        of.cause().equals(Absence.Cause.REFUSED.text())
            ? "correct or remove the file that \"discovery doctor\" names there"
            : "start the machine and its agent, or run Puppet there";
    boolean isDown =
        Stream.of(Absence.Cause.SHUT_DOWN, Absence.Cause.FAILED)
            .anyMatch(it -> it.text().equals(of.cause()));
    ExplanationStep step =
        new ExplanationStep(
            ExplanationStep.Link.NODE,
            ExplanationStep.Finding.STOPS,
            "%s %s, so this instance has been absent since %s"
                .formatted(of.node(), isDown ? "is down" : of.cause(), of.since()),
            remedy
                + "; if the instance will not return, run: "
                + ShellWords.of("discovery", "retire", of.node()),
            Instant.parse(of.since()).toEpochMilli());
    return new InstanceExplanation(of.node(), "", of.id(), "", /* whole= */ false, List.of(step));
  }
}
