package io.discovery.api.model;

import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** {@code /v1/agent/why}. Agents send explanations to each other in the form that clients get. */
public record ExplanationJson(
    String service,
    @OmitEmpty String query,
    boolean answered,
    @OmitEmpty String datacenter,
    List<Step> steps,
    List<Instance> instances) {
  /** The explanation of one instance; with a datacenter if a query looks for it in another one. */
  public record Instance(
      @OmitEmpty String datacenter,
      String node,
      String nodeAddress,
      String id,
      String address,
      boolean answered,
      boolean whole,
      List<Step> steps) {
    private static Instance of(InstanceExplanation of) {
      return new Instance(
          of.datacenter(),
          of.node(),
          of.nodeAddress(),
          of.id(),
          of.address(),
          of.answered(),
          of.whole(),
          of.steps().stream().map(Step::of).toList());
    }

    /**
     * Converts it back.
     *
     * @throws IllegalArgumentException if this version does not know a step
     */
    public InstanceExplanation parsed() {
      return new InstanceExplanation(
          datacenter,
          node,
          nodeAddress,
          id,
          address,
          whole,
          steps.stream().map(Step::parsed).toList());
    }
  }

  /**
   * A finding, with its remedy in {@code mend}, and the time at which it began if that is known.
   */
  public record Step(
      String link, String finding, String text, String mend, @OmitEmpty String since) {
    private static Step of(ExplanationStep step) {
      return new Step(
          word(step.link()),
          word(step.finding()),
          step.text(),
          step.remedy(),
          step.since() == 0 ? "" : Instant.ofEpochMilli(step.since()).toString());
    }

    private ExplanationStep parsed() {
      return new ExplanationStep(
          ExplanationStep.Link.valueOf(link.toUpperCase(Locale.ROOT)),
          ExplanationStep.Finding.valueOf(finding.toUpperCase(Locale.ROOT)),
          text,
          mend,
          sinceMillis());
    }

    private long sinceMillis() {
      try {
        return since.isEmpty() ? 0 : Instant.parse(since).toEpochMilli();
      } catch (DateTimeException | ArithmeticException e) {
        throw new IllegalArgumentException("\"" + since + "\" is not a time", e);
      }
    }
  }

  public static ExplanationJson of(Explanation of) {
    return new ExplanationJson(
        of.question().service(),
        of.question().query(),
        of.answered(),
        of.question().datacenter(),
        of.steps().stream().map(Step::of).toList(),
        of.chains().stream().map(Instance::of).toList());
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
