package io.discovery.templates;

import io.discovery.os.FileFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One template in the agent: its queries, its newest content, and how far that has got. */
final class Follower {
  /** How long servers and helper may be silent before the template counts as stuck. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final long NEVER = Long.MAX_VALUE;

  final Template template;
  final List<Feed> feeds;
  private @Nullable Rendering rendering;
  private @Nullable String offered;
  private String problem = "";
  private List<String> omitted = List.of();
  private String silence = "";
  private long silentSince = NEVER;
  private boolean confirmed;

  /**
   * The state of a template, for the API.
   *
   * @param services the services that it names
   * @param problem why the file does not follow the catalog; empty if it does
   */
  record State(String path, List<String> services, String problem, List<String> omitted) {}

  Follower(Template template) {
    this.template = template;
    feeds = DataEndpoint.targets(template).stream().map(Feed::new).toList();
  }

  /** Renders again if an answer has arrived. */
  void receive(long now) {
    if (feeds.stream().filter(feed -> feed.receive(now)).toList().isEmpty()) {
      return;
    }
    rendering = null;
    Map<String, Source.Found> found = new HashMap<>();
    for (Feed feed : feeds) {
      Source.Answer answer = feed.answer();
      if (answer == null) {
        // The file is no better than before, so what was wrong with it stands.
        return;
      }
      found.putAll(answer.found());
    }
    problem = "";
    omitted = List.of();
    try {
      rendering = Rendering.of(template, found);
      omitted = rendering.omitted();
    } catch (Rendering.Stuck e) {
      problem = String.valueOf(e.getMessage());
    }
  }

  /** Whether the helper lacks the newest content. */
  boolean hasNews() {
    return rendering != null && !rendering.text().equals(offered);
  }

  /** Gives the helper the newest content; returns whether it could. */
  boolean offer(Helper helper) {
    String text = Objects.requireNonNull(rendering).text();
    try {
      helper.offer(template, text);
      offered = text;
      problem = "";
      return true;
    } catch (IOException e) {
      problem = FileFailure.why(e, helper.rendered());
      return false;
    }
  }

  /** Whether the helper has yet to succeed with the content that it was given. */
  boolean isUnconfirmed() {
    return offered != null && !confirmed;
  }

  /** Reads the helper's status. */
  State state(long now, Helper helper) {
    Helper.Status status = helper.status(template);
    boolean handled = offered != null && status.digest().equals(Template.digest(offered));
    confirmed = handled && status.problem().isEmpty();
    String waitsFor =
        feeds.stream()
            .filter(feed -> feed.answer() == null)
            .map(feed -> "the catalog cannot be read: " + feed.problem())
            .findFirst()
            .orElse(
                handled || offered == null
                    ? ""
                    : "the helper has not written the file; see journalctl -u discovery-templates");
    silentSince = waitsFor.isEmpty() ? NEVER : Math.min(silentSince, now);
    silence = silentSince != NEVER && now - silentSince >= PATIENCE.toNanos() ? waitsFor : "";
    boolean outdated = !silence.isEmpty() && feeds.stream().anyMatch(it -> it.answer() == null);
    // A failure of the helper stands until it has succeeded, whatever it was given since.
    String why =
        Stream.of(outdated ? "" : problem, status.problem(), silence)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse("");
    return new State(
        template.path(),
        template.sources().values().stream()
            .filter(it -> it.kind().hasInstances())
            .map(Source::name)
            .toList(),
        why,
        omitted);
  }

  /** Whether a time limit runs. */
  boolean isWaiting() {
    return silentSince != NEVER && silence.isEmpty();
  }
}
