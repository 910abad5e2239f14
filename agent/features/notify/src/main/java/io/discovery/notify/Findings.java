package io.discovery.notify;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AgentJson.ChangedResource;
import io.discovery.api.model.AgentJson.PuppetRunJson;
import io.discovery.api.model.ExplanationJson;
import io.discovery.api.model.LastChangeJson;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.registry.Check;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Notification;
import io.discovery.notify.core.Notification.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks the agents of failing instances for cause, remedy and their last Puppet run, and the
 * timeline for the last change before each failure. What does not arrive in time is left out: the
 * message must not wait for a machine that is in trouble.
 */
record Findings(OwnApi api) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** All that the timeline can add to the delay of messages, however many there are. */
  private static final Duration TIMELINE_TIMEOUT = Duration.ofSeconds(1);

  /** Questions to the timeline at a time; it could not answer more within that time. */
  private static final int MAX_CHANGES = 50;

  private static final int RESOURCES_NAMED = 5;

  /** These steps keep an instance out of DNS, but are not why a check fails. */
  private static final List<String> NOT_OF_HEALTH = List.of("access", "name", "address");

  /** Returns lines for the items that the messages describe. Blocks. */
  Map<Item, List<String>> of(List<Notification> notifications) {
    Map<Item, CompletableFuture<Optional<LastChangeJson>>> changes = new HashMap<>();
    notifications.stream()
        .flatMap(Findings::described)
        .limit(MAX_CHANGES)
        .forEach(item -> changes.computeIfAbsent(item, it -> lastChange(it, TIMELINE_TIMEOUT)));
    Map<Item, List<String>> found = new HashMap<>();
    notifications.forEach(each -> found.putAll(ofAgents(each)));
    found.forEach((item, lines) ->
        Optional.ofNullable(changes.get(item))
            .flatMap(CompletableFuture::join)
            .filter(change -> !change.text().isEmpty())
            .ifPresent(change -> lines.add("change  " + change.text())));
    return found;
  }

  /** Returns when some of the described failures began, as far as the timeline knows. Blocks. */
  Map<Item, Long> starts(List<Notification> notifications, Predicate<Item> wanted) {
    Map<Item, CompletableFuture<Optional<LastChangeJson>>> asked = new HashMap<>();
    notifications.stream()
        .flatMap(each -> each.items().stream().limit(MessageText.MAX_ITEMS))
        .filter(wanted)
        .forEach(item -> asked.computeIfAbsent(item, it -> lastChange(it, TIMEOUT)));
    Map<Item, Long> starts = new HashMap<>();
    asked.forEach((item, answer) ->
        answer
            .join()
            .map(LastChangeJson::failed)
            .filter(time -> !time.isEmpty())
            .ifPresent(time -> starts.put(item, Instant.parse(time).toEpochMilli())));
    return starts;
  }

  private static Stream<Item> described(Notification notification) {
    return notification.items().stream()
        .limit(MessageText.MAX_ITEMS)
        .filter(item -> !item.isAbsentMachine());
  }

  private CompletableFuture<Optional<LastChangeJson>> lastChange(Item item, Duration timeout) {
    String query = PercentEncoding.target("?node={}&id={}", item.node(), item.id());
    return api.find(LastChangeJson.PATH + query, LastChangeJson.class, timeout);
  }

  private Map<Item, List<String>> ofAgents(Notification notification) {
    Map<Item, CompletableFuture<List<String>>> asked = new HashMap<>();
    described(notification).forEach(item -> asked.put(item, lines(item)));
    Map<Item, List<String>> found = new HashMap<>();
    asked.forEach((item, lines) -> found.put(item, new ArrayList<>(lines.join())));
    return found;
  }

  private CompletableFuture<List<String>> lines(Item item) {
    if (item.checks().stream().anyMatch(each -> each.id().equals(Check.SERF_HEALTH))) {
      return CompletableFuture.completedFuture(
          List.of(
              "cause   its agent cannot be reached by the other agents",
              "remedy  check the machine, its network and \"systemctl status discovery\"; if the"
                  + " machine was removed permanently, run: discovery retire NODE"));
    }
    String node = "?node=" + PercentEncoding.encode(item.node());
    CompletableFuture<Optional<ExplanationJson>> why =
        item.service().isEmpty()
            ? CompletableFuture.completedFuture(Optional.empty())
            : api.find(
                "/v1/agent/why/" + PercentEncoding.encode(item.service()) + node,
                ExplanationJson.class,
                TIMEOUT);
    return why.thenCombine(
        api.find("/v1/agent/puppet" + node, PuppetRunJson.class, TIMEOUT),
        (explanation, run) -> {
          List<String> lines = new ArrayList<>();
          explanation.ifPresent(it -> addCause(it, item, lines));
          run.ifPresent(it -> lines.add("Puppet  " + lastRun(it, item)));
          return lines;
        });
  }

  private static void addCause(ExplanationJson explanation, Item item, List<String> lines) {
    explanation.instances().stream()
        .filter(each -> each.id().equals(item.id()))
        .flatMap(each -> each.steps().stream())
        .filter(step -> !NOT_OF_HEALTH.contains(step.link()))
        .filter(step -> stops(step) || (step.link().equals("check") && !step.mend().isEmpty()))
        .min(Comparator.comparing(step -> !stops(step)))
        .ifPresent(step -> {
          lines.add("cause   " + step.text());
          lines.add("remedy  " + step.mend());
        });
  }

  private static boolean stops(ExplanationJson.Step step) {
    return step.finding().equals("stops");
  }

  private static String lastRun(PuppetRunJson run, Item item) {
    long ended = TimeUnit.SECONDS.toMillis(run.lastRun());
    long gap = item.sinceMillis() - ended;
    return "last run ended %s (%s %s the failure)"
            .formatted(
                Phrases.time(ended), Phrases.duration(Math.abs(gap)), gap < 0 ? "after" : "before")
        + (run.configVersion().isEmpty() ? "" : ", configuration version " + run.configVersion())
        + ", resources changed: %s, failed: %s".formatted(run.changed(), run.failed())
        + (run.failure().isEmpty() ? "" : "; the run failed: " + run.failure())
        + changes(run.changedResources(), item.service().toLowerCase(Locale.ROOT));
  }

  private static String changes(List<ChangedResource> resources, String service) {
    if (resources.isEmpty() || service.isEmpty()) {
      return "";
    }
    List<String> own =
        resources.stream()
            .filter(
                it -> (it.resource() + " " + it.path()).toLowerCase(Locale.ROOT).contains(service))
            .map(ChangedResource::resource)
            .toList();
    List<String> all = resources.stream().map(ChangedResource::resource).toList();
    return own.isEmpty()
        ? "; the run changed no resource with the service's name, but it changed "
            + Phrases.list(all, RESOURCES_NAMED)
        : "; it changed the service's " + Phrases.list(own, RESOURCES_NAMED);
  }
}
