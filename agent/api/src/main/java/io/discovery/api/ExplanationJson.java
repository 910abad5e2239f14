package io.discovery.api;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes explanations as JSON and reads them. Agents send them to each other in the form that
 * clients get.
 */
final class ExplanationJson {
  private ExplanationJson() {}

  static JsonText write(JsonText out, Explanation explanation) throws IOException {
    out.object()
        .text("Service", explanation.question().service())
        .flag("Answered", explanation.answered());
    if (!explanation.question().datacenter().isEmpty()) {
      out.text("Datacenter", explanation.question().datacenter());
    }
    steps(out, explanation.steps());
    out.name("Instances").list();
    for (InstanceExplanation chain : explanation.chains()) {
      out.object()
          .text("Node", chain.node())
          .text("NodeAddress", chain.nodeAddress())
          .text("ID", chain.id())
          .text("Address", chain.address())
          .flag("Answered", chain.answered())
          .flag("Whole", chain.whole());
      steps(out, chain.steps());
      out.end();
    }
    return out.endList().end();
  }

  private static void steps(JsonText out, List<ExplanationStep> steps) throws IOException {
    out.name("Steps").list();
    for (ExplanationStep step : steps) {
      out.object()
          .text("Link", word(step.link()))
          .text("Finding", word(step.finding()))
          .text("Text", step.text())
          .text("Mend", step.remedy())
          .end();
    }
    out.endList();
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Reads the instances of an explanation.
   *
   * @throws IllegalArgumentException if this version does not understand the text
   */
  static List<InstanceExplanation> chains(byte[] text) {
    Problems problems = new Problems("answer");
    List<InstanceExplanation> chains = new ArrayList<>();
    try {
      Fields all = Fields.of(JsonDocument.readObject("answer", text), problems);
      for (Fields each : all.children("Instances")) {
        chains.add(
            new InstanceExplanation(
                each.text("Node", ""),
                each.text("NodeAddress", ""),
                each.text("ID", ""),
                each.text("Address", ""),
                each.bool("Whole", false),
                each.children("Steps").stream().map(ExplanationJson::step).toList()));
      }
    } catch (DocumentException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (!problems.none()) {
      throw new IllegalArgumentException(problems.all().getFirst().toString());
    }
    return chains;
  }

  private static ExplanationStep step(Fields from) {
    return new ExplanationStep(
        ExplanationStep.Link.valueOf(from.text("Link", "").toUpperCase(Locale.ROOT)),
        ExplanationStep.Finding.valueOf(from.text("Finding", "").toUpperCase(Locale.ROOT)),
        from.text("Text", ""),
        from.text("Mend", ""));
  }
}
