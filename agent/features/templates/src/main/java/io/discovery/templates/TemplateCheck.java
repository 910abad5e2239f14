package io.discovery.templates;

import io.discovery.api.parts.TemplateService;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The check for all templates of a machine. It has a service of its own, because a check of the
 * node would take the machine's other services out of DNS.
 */
final class TemplateCheck {
  static final String SERVICE = TemplateService.NAME;
  static final Duration REPEAT = Duration.ofSeconds(30);

  private static final String ID = "service:" + SERVICE;

  private final LocalAgent local;
  private String reported = "";
  private long reportedAt;

  TemplateCheck(LocalAgent local) {
    this.local = local;
  }

  /** Registers, updates or removes the check. What fails is repeated by a later call. */
  void report(List<Follower.State> states, Collection<Template> templates, long now) {
    Service present = local.view().services().get(SERVICE);
    if (states.isEmpty()) {
      if (present != null) {
        var _ = local.deregisterService(SERVICE);
      }
      return;
    }
    String follows = follows(templates, _ -> true);
    String remote = follows(templates, it -> it.failover() || !it.datacenter().isEmpty());
    boolean registered =
        present != null
            && follows.equals(present.meta().get(TemplateService.FOLLOWS))
            && remote.equals(present.meta().get(TemplateService.FOLLOWS_REMOTE));
    if (!registered) {
      byte[] json = definition(follows, remote).getBytes(StandardCharsets.UTF_8);
      if (DefinitionParser.service(SERVICE, json, false)
          instanceof ParseResult.Accepted<ServiceDefinition> parsed) {
        var _ = local.register(parsed.value(), true);
      }
    }
    List<String> lines = new ArrayList<>();
    states.stream()
        .filter(each -> !each.problem().isEmpty())
        .forEach(each -> lines.add(each.path() + " is stuck: " + each.problem()));
    boolean stuck = !lines.isEmpty();
    states.forEach(each -> each.omitted().forEach(why -> lines.add(each.path() + ": " + why)));
    CheckStatus status = lines.isEmpty() ? CheckStatus.PASSING : CheckStatus.WARNING;
    String output =
        lines.isEmpty()
            ? "All rendered files are up to date with the catalog."
            : String.join("\n", lines);
    if (!registered || !output.equals(reported) || now - reportedAt >= REPEAT.toNanos()) {
      reported = output;
      reportedAt = now;
      var _ = local.report(ID, stuck ? CheckStatus.CRITICAL : status, output);
    }
  }

  /** The services of which the files list only healthy instances. */
  private static String follows(Collection<Template> templates, Predicate<Source> wanted) {
    String names =
        templates.stream()
            .flatMap(each -> each.sources().values().stream())
            .filter(Source::isPool)
            .filter(wanted)
            .map(each ->
                each.kind() == Source.Kind.SERVICE
                    ? FoldedNames.fold(each.name())
                    : TemplateService.ANY)
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    // Variables, special signs, or more than a value of metadata may hold.
    return names.matches("[\\w.,-]{0,500}") ? names : TemplateService.ANY;
  }

  /** A stuck template must not hold up the reboots of other machines. */
  private static String definition(String follows, String remote) {
    return """
    {"Name": "discovery-templates", "Meta": {"max_unavailable": "100%%", "%s": "%s", "%s": "%s"},
     "Check": {"Name": "Templates", "TTL": "5m", "Status": "passing"}}
    """
        .formatted(TemplateService.FOLLOWS, follows, TemplateService.FOLLOWS_REMOTE, remote);
  }
}
