package io.discovery.localstate.explanation;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Explains that an instance is a copy from Consul's catalog, and how old the copy is. */
final class MirrorSteps {
  private static final String ORIGIN = "it comes from Consul (consul_mirror)";

  private MirrorSteps() {}

  /**
   * Returns the step; empty if the instance is not mirrored.
   *
   * @param now ms since the epoch
   */
  static Optional<ExplanationStep> of(Instance instance, long now) {
    return instance.checks().stream()
        .map(Versioned::value)
        .filter(each -> Mirrored.isMarker(each) && !each.serviceId().isEmpty())
        .findAny()
        .map(marker -> step(marker, now));
  }

  /**
   * Whether the explanation is that of a mirrored instance, which no agent knows better. The
   * catalog shows the definition of no other instance.
   */
  static boolean isIn(InstanceExplanation chain) {
    return !chain.whole()
        && chain.steps().stream().anyMatch(step -> step.link() == Link.DEFINITION);
  }

  private static ExplanationStep step(Check marker, long now) {
    OptionalLong since = Mirrored.outdatedSince(marker);
    if (since.isEmpty()) {
      return Link.DEFINITION.note(
          ORIGIN + ", and is up to date",
          "to migrate the service, define it in the discovery agent of its machine");
    }
    long age = TimeUnit.MILLISECONDS.toNanos(Math.max(0, now - since.getAsLong()));
    return Link.DEFINITION.note(
        "%s, but Consul was last read %s ago, at %s; the instance's health has not been updated since then"
            .formatted(ORIGIN, AgeText.text(age), Instant.ofEpochMilli(since.getAsLong())),
        "the leader's log says why Consul cannot be read; if Consul is gone for good, set"
            + " consul_mirror.enabled to false on the servers, which removes the instance");
  }
}
