package io.discovery.notify;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.Check;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Notification;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.core.Phrases;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents of failing instances for cause, remedy and their last Puppet run. What does not
 * arrive in time is left out: the message must not wait for a machine that is in trouble.
 */
final class Findings {
  private static final long TIMEOUT_SECONDS = 3;
  private static final int RESOURCES_NAMED = 5;

  private final RequestForwarder api;
  private final String self;

  /**
   * @param api this agent's own API
   * @param self name of this agent's node
   */
  Findings(RequestForwarder api, String self) {
    this.api = api;
    this.self = self;
  }

  /** Returns lines for the items that a message describes. Blocks. */
  Map<Item, List<String>> of(Notification notification) {
    Map<Item, CompletableFuture<List<String>>> asked = new HashMap<>();
    notification.items().stream()
        .limit(MessageText.MAX_ITEMS)
        .forEach(item -> asked.put(item, lines(item)));
    Map<Item, List<String>> found = new HashMap<>();
    asked.forEach((item, lines) -> found.put(item, lines.join()));
    return found;
  }

  private CompletableFuture<List<String>> lines(Item item) {
    if (item.checks().stream().anyMatch(each -> each.id().equals(Check.SERF_HEALTH))) {
      return CompletableFuture.completedFuture(
          List.of(
              "cause   its agent cannot be reached by the other agents",
              "remedy  check the machine, its network and systemctl status discovery; if it was"
                  + " removed permanently: discovery force-leave -prune NODE"));
    }
    String node = "?node=" + encoded(item.node());
    CompletableFuture<@Nullable Fields> why =
        item.service().isEmpty()
            ? CompletableFuture.completedFuture(null)
            : ask("/v1/agent/why/" + encoded(item.service()) + node);
    return why.thenCombine(
        ask("/v1/agent/puppet" + node),
        (explanation, run) -> {
          List<String> lines = new ArrayList<>();
          if (explanation != null) {
            addCause(explanation, item, lines);
          }
          if (run != null) {
            lines.add("Puppet  " + lastRun(run, item));
          }
          return lines;
        });
  }

  private static void addCause(Fields explanation, Item item, List<String> lines) {
    explanation.children("Instances").stream()
        .filter(each -> each.text("ID", "").equals(item.id()))
        .flatMap(each -> each.children("Steps").stream())
        .filter(
            step ->
                step.text("Finding", "").equals("stops")
                    || (step.text("Link", "").equals("check") && !step.text("Mend", "").isEmpty()))
        .min(Comparator.comparing(step -> !step.text("Finding", "").equals("stops")))
        .ifPresent(
            step -> {
              lines.add("cause   " + step.text("Text", ""));
              lines.add("remedy  " + step.text("Mend", ""));
            });
  }

  private static String lastRun(Fields run, Item item) {
    long ended = 1000 * run.integer("LastRun", 0, 0, Integer.MAX_VALUE * 2L);
    long gap = item.sinceMillis() - ended;
    StringBuilder text = new StringBuilder("last run ended ").append(Phrases.time(ended));
    text.append(" (")
        .append(Phrases.duration(Math.abs(gap)))
        .append(gap < 0 ? " after" : " before")
        .append(" the failure)");
    String version = run.text("ConfigVersion", "");
    text.append(version.isEmpty() ? "" : ", configuration version " + version);
    long changed = run.integer("Changed", 0, 0, Integer.MAX_VALUE);
    text.append(", resources changed: ")
        .append(changed)
        .append(", failed: ")
        .append(run.integer("Failed", 0, 0, Integer.MAX_VALUE));
    String failure = run.text("Failure", "");
    text.append(failure.isEmpty() ? "" : "; the run failed: " + failure);
    List<Fields> resources = run.children("ChangedResources");
    String service = item.service().toLowerCase(Locale.ROOT);
    if (resources.isEmpty() || service.isEmpty()) {
      return text.toString();
    }
    List<String> own =
        resources.stream()
            .filter(
                each ->
                    (each.text("Resource", "") + " " + each.text("Path", ""))
                        .toLowerCase(Locale.ROOT)
                        .contains(service))
            .map(each -> each.text("Resource", ""))
            .toList();
    List<String> all = resources.stream().map(each -> each.text("Resource", "")).toList();
    return text
        + (own.isEmpty()
            ? "; none is named after the service: " + Phrases.list(all, RESOURCES_NAMED)
            : "; it changed the service's " + Phrases.list(own, RESOURCES_NAMED));
  }

  /** Completes with null unless there is an answer. */
  private CompletableFuture<@Nullable Fields> ask(String target) {
    CompletableFuture<ForwardedResponse> asked =
        api.ask(new ForwardedRequest("GET", target, List.of(), new byte[0], self));
    return asked
        .copy()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .<@Nullable Fields>handle(
            (answer, _) -> {
              asked.cancel(false);
              return answer == null ? null : parse(answer);
            });
  }

  private static @Nullable Fields parse(ForwardedResponse answer) {
    answer.body().drop();
    try {
      return answer.status() == 200
          ? Fields.of(
              JsonDocument.readObject("answer", answer.body().content()), new Problems("answer"))
          : null;
    } catch (DocumentException e) {
      return null;
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
