package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.ExplanationJson;
import io.discovery.api.model.ExplanationJson.Instance;
import io.discovery.api.model.ExplanationJson.Step;
import io.discovery.api.model.InstanceHealthJson;
import io.discovery.api.model.LastChangeJson;
import io.discovery.catalog.alerts.Risk;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.MachineSummary;
import io.discovery.command.MachineSummary.Machine;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import io.discovery.document.text.Phrases;
import io.discovery.notify.NotifyCommand;
import io.discovery.notify.NotifyJson.StatusJson;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code why}: explains why DNS returns a service or not; cause and remedy come first. */
@Command(
    name = "why",
    customSynopsis = "discovery why [OPTIONS] SERVICE",
    description = {
      "Explains why DNS does or does not return a service or prepared query, and how to fix it.",
      "Given a machine, it shows what that serves and uses, and its last Puppet run.",
      "Exits with 0 if DNS returns the service, else with 1. With only -node, exits with 0 if the"
          + " machine is up and all its instances are healthy."
    })
public final class WhyCommand extends ApiVerb {
  private static final String STOPS = "stops";
  private static final Duration INCIDENTS_TIMEOUT = Duration.ofSeconds(2);

  /** For each question to the timeline, and for beginning the next one. */
  private static final Duration CHANGES_TIMEOUT = Duration.ofSeconds(1);

  /** More instances than fit on a screen are summarized. */
  private static final int MAX_LISTED = 20;

  private static final int MAX_EXAMPLES = 8;
  private static final int NODES_NAMED = 5;

  @Mixin private FormatOption format;

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Only the instances on this machine; without a service, the machine itself.")
  private String node = "";

  @Option(names = "-tag", paramLabel = "<tag>", description = "Explains a query with this tag.")
  private String tag = "";

  @Option(
      names = "-all",
      description =
          "Shows the full explanation for every instance, including those that DNS returns."
              + " Without it, more than 20 instances are summarized.")
  private boolean all;

  @Option(
      names = "-service",
      paramLabel = "<name>",
      description = "Name of the service, or a full DNS name such as db.query.consul.")
  private String service = "";

  @Override
  protected void run() {
    if (service.isEmpty()) {
      explainNode();
      return;
    }
    String path =
        PercentEncoding.target("/v1/agent/why/{}?node={}&tag={}&secrets", service, node, tag);
    Response answer = client().get(path);
    ExplanationJson explanation = answer.as(ExplanationJson.class);
    List<Instance> instances = explanation.instances();
    boolean excluded = cause(explanation.steps()) != null;
    long answered = excluded ? 0 : instances.stream().filter(Instance::answered).count();
    failIf(answered == 0);
    if (format.isJson()) {
      format.printJson(answer);
      return;
    }
    // The exit status and the JSON remain those of a service, for scripts that ask about one.
    boolean unknown = instances.isEmpty() && (node + tag + explanation.query()).isEmpty();
    Optional<Machine> machine = unknown ? MachineSummary.find(client(), service) : Optional.empty();
    if (machine.isPresent()) {
      show("No service is named " + service + ", but a machine is.");
      show("");
      print(MachineSummary.read(client(), machine.get()));
    } else {
      print(explanation, answered);
    }
  }

  private void explainNode() {
    if (node.isEmpty()) {
      throw usageError("Specify a service or a machine.");
    }
    Machine machine =
        MachineSummary.find(client(), node)
            .orElseThrow(() ->
                new ApiException(
                    "No server tells of a machine \""
                        + node
                        + "\"; see \"discovery catalog nodes\"."));
    MachineSummary summary = MachineSummary.read(client(), machine);
    format.print(summary, () -> print(summary));
    failIf(!summary.servesAll());
  }

  private void print(MachineSummary summary) {
    summary.print(out());
    Stream.ofNullable(summary.serves())
        .flatMap(List::stream)
        .filter(each -> !each.healthy())
        .map(InstanceHealthJson::service)
        .distinct()
        .limit(MAX_EXAMPLES)
        .forEach(name -> printFailures(name, summary.machine().name()));
  }

  private void printFailures(String name, String machine) {
    ExplanationJson found =
        client()
            .get(PercentEncoding.target("/v1/agent/why/{}?node={}&secrets", name, machine))
            .as(ExplanationJson.class);
    List<Instance> failing = found.instances().stream().filter(each -> !each.answered()).toList();
    Map<Instance, String> changes = changes(failing, found.datacenter());
    failing.forEach(each -> print(each, false, changes));
  }

  private void print(ExplanationJson explanation, long answered) {
    List<Instance> instances = explanation.instances();
    show(
        (explanation.query().isEmpty() ? explanation.service() : "query " + explanation.query())
            + " is ",
        verdict(
            answered > 0, instances.stream().anyMatch(each -> each.answered() && !isUnknown(each))),
        answered == 0 ? "." : ": " + answered + " of " + instances.size() + " instances.");
    if (explanation.service().equals(Risk.SERVICE)) {
      println(
          "That is normal: this service exists only while an agent reports a fault in discovery"
              + " itself. To check for such faults, run: discovery doctor");
    }
    // These steps concern all instances.
    explanation.steps().forEach(this::printCause);
    if (!explanation.service().isEmpty()) {
      incidents(explanation.service(), explanation.datacenter());
    }
    if (all || instances.size() <= MAX_LISTED) {
      Map<Instance, String> changes = changes(instances, explanation.datacenter());
      instances.forEach(each -> print(each, all || instances.size() == 1, changes));
    } else {
      summarize(explanation);
    }
  }

  private void summarize(ExplanationJson of) {
    List<SimilarInstances> groups =
        SimilarInstances.of(of.instances()).stream().limit(MAX_EXAMPLES).toList();
    Map<Instance, String> changes =
        changes(groups.stream().map(SimilarInstances::example).toList(), of.datacenter());
    Set<Instance> rest = new LinkedHashSet<>(of.instances());
    for (SimilarInstances group : groups) {
      print(group.example(), false, changes);
      if (!group.others().isEmpty()) {
        show("  similar  " + group.others().size() + " more, on " + nodes(group.others()));
      }
      group.all().forEach(rest::remove);
    }
    List<Instance> failing = rest.stream().filter(each -> !each.answered()).toList();
    show("");
    show(
        groups.isEmpty() ? "Instances: " : "Other instances: ",
        failing.isEmpty() ? "" : failing.size() + " NOT answered (" + nodes(failing) + "), ",
        rest.size() - failing.size(),
        cause(of.steps()) == null ? " answered." : " without a cause of their own.",
        " -node shows those of one machine, -all shows all.");
  }

  private static String nodes(List<Instance> of) {
    return Phrases.list(of.stream().map(Instance::node).distinct().toList(), NODES_NAMED);
  }

  /** The last change before each failure, as far as a server tells it in time. */
  private Map<Instance, String> changes(List<Instance> instances, String datacenter) {
    Map<Instance, String> found = new HashMap<>();
    long begun = System.nanoTime();
    try {
      for (Instance each : instances) {
        if (!each.answered()
            && !each.id().isEmpty()
            && System.nanoTime() - begun < CHANGES_TIMEOUT.toNanos()) {
          String dc = each.datacenter().isEmpty() ? datacenter : each.datacenter();
          String path =
              PercentEncoding.target(
                  LastChangeJson.PATH + "?node={}&id={}&dc={}", each.node(), each.id(), dc);
          Response answer = client().withReadTimeout(CHANGES_TIMEOUT).get(path);
          found.put(each, answer.as(LastChangeJson.class).text());
        }
      }
    } catch (ApiException e) {
      // No server answers, or it has a version without the timeline.
    }
    return found;
  }

  /** Only servers know them, and the explanation must not depend on a server. */
  private void incidents(String name, String datacenter) {
    String path =
        "/v1/notify/status?name="
            + PercentEncoding.encode(name)
            + (datacenter.isEmpty() ? "" : "&dc=" + PercentEncoding.encode(datacenter));
    try {
      NotifyCommand.print(
          client().withReadTimeout(INCIDENTS_TIMEOUT).get(path).as(StatusJson.class), out());
    } catch (ApiException e) {
      // No server answers, or it has a version without notifications.
    }
  }

  private static StatusText verdict(boolean answered, boolean known) {
    if (!answered) {
      return StatusText.bad("NOT answered");
    }
    return known
        ? StatusText.good("answered")
        : StatusText.warning("answered, with unknown health");
  }

  /** A note on the node says that its agent is down, or that its updates do not arrive. */
  private static boolean isUnknown(Instance instance) {
    return instance.steps().stream()
        .anyMatch(each -> each.link().equals("node") && each.finding().equals("note"));
  }

  private static @Nullable Step cause(List<Step> steps) {
    return steps.stream().filter(each -> each.finding().equals(STOPS)).findFirst().orElse(null);
  }

  private void printCause(Step step) {
    boolean describes =
        !step.finding().equals(STOPS) && List.of("query", "failover").contains(step.link());
    show("  %-8s %s".formatted(describes ? step.link() : "cause", step.text()));
    if (!step.mend().isEmpty()) {
      show("  remedy   " + step.mend());
    }
  }

  @SuppressWarnings("ReferenceEquality") // the same step, not another one with equal content
  private void print(Instance instance, boolean whole, Map<Instance, String> changes) {
    Step cause = cause(instance.steps());
    show("");
    show(
        (instance.id().isEmpty() ? "" : instance.id() + " on ")
            + instance.node()
            + (instance.datacenter().isEmpty() ? "" : " in " + instance.datacenter())
            + (instance.address().isEmpty() ? "" : " (" + instance.address() + ")")
            + ": ",
        verdict(cause == null, !isUnknown(instance)));
    if (cause != null) {
      printCause(cause);
    }
    String change = changes.getOrDefault(instance, "");
    if (!change.isEmpty()) {
      show("  change   " + change);
    }
    for (Step step : instance.steps()) {
      String finding = step.finding();
      if (whole || cause != null || finding.equals("note")) {
        String mark = finding.equals(STOPS) ? "STOP" : finding.equals("fine") ? "ok" : finding;
        if (mark.equals("ok") && step.link().equals("check") && isUnknown(instance)) {
          mark = "old";
        }
        String text = step == cause ? "the cause above" : step.text();
        StatusText status = finding.equals(STOPS) ? StatusText.bad(mark) : StatusText.of(mark);
        show("    ", status.padded(4), "  %-12s  %s".formatted(step.link(), text));
      }
    }
  }
}
