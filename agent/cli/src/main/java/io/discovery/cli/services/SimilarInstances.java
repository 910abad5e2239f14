package io.discovery.cli.services;

import io.discovery.api.model.ExplanationJson.Instance;
import io.discovery.api.model.ExplanationJson.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Instances of a large service whose explanations differ only in names and numbers.
 *
 * @param example the one to show, if possible with the details of its own agent
 */
record SimilarInstances(Instance example, List<Instance> others) {
  private static final Pattern NUMBER = Pattern.compile("\\d+[smhd]?");

  /** Groups those with a cause or a note: first the ones that are not answered, then by size. */
  static List<SimilarInstances> of(List<Instance> instances) {
    Map<List<String>, List<Instance>> groups = new LinkedHashMap<>();
    for (Instance each : instances) {
      List<String> findings = findings(each);
      if (!findings.isEmpty()) {
        groups.computeIfAbsent(findings, _ -> new ArrayList<>()).add(each);
      }
    }
    return groups.values().stream()
        .map(all -> all.stream().sorted(Comparator.comparing(it -> !it.whole())).toList())
        .map(all -> new SimilarInstances(all.getFirst(), all.subList(1, all.size())))
        .sorted(
            Comparator.comparing((SimilarInstances it) -> it.example.answered())
                .thenComparingInt(it -> -it.others.size()))
        .toList();
  }

  private static List<String> findings(Instance of) {
    String wanted = of.answered() ? "note" : "stops";
    return of.steps().stream()
        .filter(step -> step.finding().equals(wanted))
        .map(step -> generalized(step, of))
        .toList();
  }

  private static String generalized(Step step, Instance of) {
    String text = step.text().replace(of.node(), "").replace(of.id(), "");
    return step.finding() + step.link() + NUMBER.matcher(text).replaceAll("");
  }

  List<Instance> all() {
    return Stream.concat(Stream.of(example), others.stream()).toList();
  }
}
