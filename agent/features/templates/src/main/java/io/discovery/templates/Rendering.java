package io.discovery.templates;

import io.discovery.document.ReadGuard;
import io.discovery.templates.Source.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The content of a file.
 *
 * @param omitted a sentence for each instance that its format cannot hold
 */
record Rendering(String text, List<String> omitted) {
  private static final int MAX_OMITTED = 100;

  /** There is no good content, so the file stays as it is. */
  static final class Stuck extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Stuck(String why) {
      super(why);
    }
  }

  /**
   * Renders a template from what each of its sources has.
   *
   * @throws Stuck if a source has too little, or the template is broken
   */
  static Rendering of(Template template, Map<String, Source.Found> found, Machine machine) {
    try {
      Format format = template.format();
      Set<String> omitted = new LinkedHashSet<>();
      String text =
          format == null
              ? OwnContent.render(template, found, machine, omitted)
              : formatted(
                  template,
                  format,
                  Objects.requireNonNull(found.get(Template.INSTANCES)),
                  machine,
                  omitted);
      return new Rendering(text, omitted.stream().limit(MAX_OMITTED).toList());
    } catch (Stuck e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      // One loop renders all templates of the machine.
      throw new Stuck(
          "the template "
              + ReadGuard.reason(e)
              + "; report this bug, and change the template to work around it");
    }
  }

  private static String formatted(
      Template of, Format format, Source.Found found, Machine machine, Set<String> omitted) {
    Source source = Objects.requireNonNull(of.sources().get(Template.INSTANCES));
    if (!found.problem().isEmpty()) {
      throw new Stuck(found.problem());
    }
    Map<String, List<Member>> pools = new LinkedHashMap<>();
    if (source.kind() == Source.Kind.SERVICES && format.hasPools()) {
      for (Pool each : Pool.wellNamed(found, omitted)) {
        pools.put(of.name() + each.name(), kept(format, each.members(), omitted));
      }
    } else {
      pools.put(of.name(), kept(format, found.members(), omitted));
    }
    requireInstances(source, pools.values().stream().mapToInt(List::size).sum(), omitted);
    found.members().stream()
        .filter(it -> "".equals(machine.slowNames().get(it.address())) && format.resolves(it))
        .forEach(it ->
            omitted.add(
                it.label()
                    + " is down in HAProxy, because"
                    + " this machine gets no DNS answer for "
                    + it.address()));
    return format.render(of, pools, machine);
  }

  private static List<Member> kept(Format format, List<Member> members, Set<String> omitted) {
    List<Member> kept = new ArrayList<>();
    for (Member member : members) {
      String why = format.objection(member, kept);
      if (why.isEmpty()) {
        kept.add(member);
      } else {
        omitted.add(member.label() + " is left out: " + why);
      }
    }
    return kept;
  }

  static void requireInstances(Source source, int count, Set<String> omitted) {
    if (count < source.minInstances()) {
      throw new Stuck(
          "%s %s %s instances, fewer than min_instances (%s)%s"
              .formatted(
                  source.name().isEmpty() ? "the services have" : source.name() + " has",
                  count,
                  source.healthy() ? "healthy" : "registered",
                  source.minInstances(),
                  omitted.stream().findFirst().map(it -> "; " + it).orElse("")));
    }
  }
}
