package io.discovery.templates;

import io.discovery.catalog.queries.QuerySelection;
import io.discovery.templates.Source.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the sources of a template from the datacenters that they concern. */
record SourceReader(Machine machine, Answers answers) {
  /** Answers requests of {@link DataEndpoint}. */
  interface Answers {
    /**
     * Returns the answer, or null if there is none.
     *
     * @param required whether the file must stay as it is without a current answer
     */
    Source.@Nullable Answer to(String target, String datacenter, boolean required);

    /** Like a required answer, but returns {@code otherwise} if the permission is missing. */
    Source.@Nullable Answer ifPermitted(String target, Source.Answer otherwise);

    /** Whether that answer is only the last one before a failure. */
    default boolean isStale(String target) {
      return false;
    }
  }

  /** Returns what each source has, or null if a required answer is missing. */
  @Nullable Map<String, Found> read(Template template) {
    Map<String, Map<String, Source.Selector>> byDatacenter = new TreeMap<>();
    template
        .sources()
        .forEach((name, source) ->
            byDatacenter
                .computeIfAbsent(
                    source.datacenter().replace(Source.ALL_DATACENTERS, ""), _ -> new TreeMap<>())
                .put(name, source.selector(machine.onlyPassing())));
    Map<String, Found> found = new TreeMap<>();
    byDatacenter.forEach((datacenter, selectors) -> {
      Source.Answer answer = ask(template, selectors, datacenter);
      found.putAll(answer == null ? Map.of() : answer.found());
    });
    if (!found.keySet().containsAll(template.sources().keySet())) {
      return null;
    }
    template
        .sources()
        .forEach(
            (name, source) -> found.computeIfPresent(name, (_, here) -> withOthers(source, here)));
    return found;
  }

  /**
   * Asks for folders first, because a policy may permit no more. The second request has all sources
   * again, so that they have one index.
   */
  private Source.@Nullable Answer ask(
      Template template, Map<String, Source.Selector> selectors, String datacenter) {
    Source.Answer answer = answers.to(DataEndpoint.target(selectors, datacenter), datacenter, true);
    if (answer == null) {
      return null;
    }
    Map<String, Source.Selector> wider = new TreeMap<>(selectors);
    answer
        .found()
        .forEach((name, has) -> {
          Source source = template.sources().get(name);
          if (source != null && OpenPrefix.lacksFolder(source, has)) {
            wider.put(name, OpenPrefix.selector(source));
          }
        });
    return wider.equals(selectors)
        ? answer
        : answers.ifPermitted(DataEndpoint.target(wider, datacenter), answer);
  }

  private Found withOthers(Source source, Found here) {
    Source.Failover failover = here.failover();
    if (source.failover() && failover != null) {
      return failOver(failover, here);
    }
    if (!source.datacenter().equals(Source.ALL_DATACENTERS)) {
      return here;
    }
    List<Found> all =
        machine.datacenters().stream()
            .map(each ->
                each.equals(machine.datacenter())
                    ? here
                    : in(each, source.selector(machine.onlyPassing())))
            .toList();
    return new Found(
        all.stream().flatMap(each -> each.members().stream()).toList(),
        List.of(),
        all.stream().allMatch(each -> each.members().isEmpty()) ? firstProblem(all) : "",
        all.stream().flatMap(each -> each.services().stream()).toList(),
        null);
  }

  private Found failOver(Source.Failover rule, Found here) {
    List<Source.Member> members = new ArrayList<>(here.members());
    // Distances change, which must not reorder a file.
    List<String> order =
        rule.merge() ? rule.datacenters().stream().sorted().toList() : rule.datacenters();
    List<Found> asked = new ArrayList<>();
    boolean current = !members.isEmpty();
    for (String datacenter : order) {
      if (current && !rule.merge()) {
        break;
      }
      asked.add(in(datacenter, rule.selector()));
      List<Source.Member> there =
          asked.getLast().members().stream()
              .filter(it -> QuerySelection.unmet(rule.meta(), it.meta()).isEmpty())
              .filter(it -> QuerySelection.unmet(rule.nodeMeta(), it.nodeMeta()).isEmpty())
              .toList();
      current = !there.isEmpty() && !answers.isStale(target(datacenter, rule.selector()));
      // What a silent datacenter had counts only until a later one has instances.
      if (current && !rule.merge()) {
        members.clear();
      }
      if (rule.merge() || members.isEmpty()) {
        members.addAll(there);
      }
    }
    return new Found(members, List.of(), members.isEmpty() ? firstProblem(asked) : "");
  }

  private static String firstProblem(List<Found> all) {
    return all.stream().map(Found::problem).filter(it -> !it.isEmpty()).findFirst().orElse("");
  }

  private static String target(String datacenter, Source.Selector selector) {
    return DataEndpoint.target(Map.of(Template.INSTANCES, selector), datacenter);
  }

  private Found in(String datacenter, Source.Selector selector) {
    Source.Answer answer = answers.to(target(datacenter, selector), datacenter, false);
    Found none =
        new Found(
            List.of(),
            List.of(),
            "no instance is known, and the datacenter " + datacenter + " cannot be read");
    return answer == null ? none : answer.found().getOrDefault(Template.INSTANCES, none);
  }
}
