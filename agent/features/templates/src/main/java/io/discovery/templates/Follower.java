package io.discovery.templates;

import io.discovery.api.json.Json;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One template in the agent: its queries, its newest content, and how far that has got. */
final class Follower {
  /** How long servers and helper may be silent before the template counts as stuck. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** The same for a Puppet run, which may wait five minutes for its turn. */
  private static final Duration PUPPET_PATIENCE = Duration.ofMinutes(10);

  private static final long NEVER = Long.MAX_VALUE;

  final Template template;
  final PoolMembers members;
  private final RemoteAnswers remote;

  /** By their requests. */
  private final Map<String, Feed> feeds = new LinkedHashMap<>();

  /** Those without whose answer nothing can be rendered. */
  private final List<Feed> awaited = new ArrayList<>();

  private @Nullable Machine renderedOn;
  private @Nullable Rendering rendering;
  private @Nullable String offered;
  private String offeredDigest = "";
  private String problem = "";
  private List<String> omitted = List.of();
  private String silence = "";
  private Set<String> hostNames = Set.of();

  /** The services that its sources have without naming them. */
  private List<String> selected = List.of();

  private Set<ServiceLookup> lookups = Set.of();
  private long silentSince = NEVER;
  private boolean confirmed;

  /**
   * The state of a template, for the API.
   *
   * @param services the services that it names
   * @param problem why the file does not follow the catalog; empty if it does
   * @param slowNames see {@link Machine}
   */
  record State(
      String path,
      List<String> services,
      String problem,
      List<String> omitted,
      @Json.OmitEmpty Map<String, String> slowNames) {}

  Follower(Template template, RemoteAnswers remote) {
    this.remote = remote;
    this.template = template;
    members = new PoolMembers(template.sources().values().stream().anyMatch(Source::isPool));
  }

  Collection<Feed> feeds() {
    return feeds.values();
  }

  /** Renders again if an answer has arrived, or the machine has changed. */
  void receive(long now, Machine machine) {
    if (feeds().stream().filter(feed -> feed.receive(now)).toList().isEmpty()
        && machine.equals(renderedOn)) {
      return;
    }
    renderedOn = machine;
    rendering = null;
    awaited.clear();
    Reading reading = new Reading();
    Map<String, Source.Found> found = new SourceReader(machine, reading).read(template);
    reading.unused.values().forEach(Feed::cancel);
    feeds.keySet().removeAll(reading.unused.keySet());
    if (found == null || !awaited.isEmpty()) {
      // The file is no better than before, so what was wrong with it stands.
      return;
    }
    remote.keepOnly(feeds.keySet());
    lookups = lookupsOf(found);
    problem = "";
    omitted = List.copyOf(reading.warnings);
    selected =
        found.values().stream()
            .flatMap(it -> it.services().stream())
            .map(Source.Member::service)
            .toList();
    Format format = template.format();
    hostNames =
        found.values().stream()
            .flatMap(it -> it.members().stream())
            .filter(it -> format != null && format.resolves(it))
            .map(Source.Member::address)
            .collect(Collectors.toSet());
    try {
      rendering = Rendering.of(template, found, machine);
      members.rendered(
          template.sources().entrySet().stream()
              .filter(each -> each.getValue().isPool())
              .flatMap(
                  each -> Objects.requireNonNull(found.get(each.getKey())).members().stream()));
      omitted = Stream.concat(reading.warnings.stream(), rendering.omitted().stream()).toList();
    } catch (Rendering.Stuck e) {
      problem = String.valueOf(e.getMessage());
    }
  }

  private Set<ServiceLookup> lookupsOf(Map<String, Source.Found> found) {
    Set<ServiceLookup> all = new HashSet<>();
    template
        .sources()
        .forEach((name, source) -> {
          String home = source.datacenter().replace(Source.ALL_DATACENTERS, "");
          if (source.kind() == Source.Kind.SERVICE) {
            all.add(new ServiceLookup(source.name(), home, ServiceLookup.Via.TEMPLATE, ""));
          }
          for (Source.Member each : Objects.requireNonNull(found.get(name)).members()) {
            if (source.kind().hasInstances() && !each.service().isEmpty()) {
              String datacenter = each.datacenter().isEmpty() ? home : each.datacenter();
              all.add(
                  new ServiceLookup(each.service(), datacenter, ServiceLookup.Via.TEMPLATE, ""));
            }
          }
        });
    return all;
  }

  /** The services that the newest content depends on. */
  Set<ServiceLookup> lookups() {
    return lookups;
  }

  /** One pass over the sources, which opens the queries that they need now. */
  private final class Reading implements SourceReader.Answers {
    final Map<String, Feed> unused = new HashMap<>(feeds);
    final Set<String> warnings = new LinkedHashSet<>();

    @Override
    public Source.@Nullable Answer to(String target, String datacenter, boolean required) {
      unused.remove(target);
      Feed feed = feeds.computeIfAbsent(target, _ -> new Feed(target, false));
      RemoteAnswers.Last last = required ? null : remote.update(target, feed.answer());
      if (feed.answer() == null && (required || !feed.wasTried())) {
        awaited.add(feed);
      } else if (feed.answer() == null) {
        warnings.add(
            "the datacenter %s cannot be read: %s; its instances are %s"
                .formatted(
                    datacenter,
                    feed.problem(),
                    last == null ? "missing" : "those of " + last.time()));
      }
      return last == null ? feed.lastAnswer() : last.answer();
    }

    @Override
    public Source.@Nullable Answer ifPermitted(String target, Source.Answer otherwise) {
      unused.remove(target);
      Feed feed = feeds.computeIfAbsent(target, _ -> new Feed(target, true));
      if (feed.isDenied()) {
        return otherwise;
      }
      if (feed.answer() == null) {
        awaited.add(feed);
      }
      return feed.lastAnswer();
    }

    @Override
    public boolean isStale(String target) {
      return Objects.requireNonNull(feeds.get(target)).answer() == null;
    }
  }

  /** The names that the consumer resolves when it reads the newest content. */
  Set<String> hostNames() {
    return hostNames;
  }

  boolean hasOffered() {
    return offered != null;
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
      offeredDigest = Template.digest(text);
      members.offered();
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
    boolean handled = offered != null && status.digest().equals(offeredDigest);
    confirmed = handled && status.problem().isEmpty();
    if (confirmed) {
      members.confirmed(rendering != null && !hasNews());
    }
    String waitsFor =
        awaited.stream()
            .map(feed -> "the catalog cannot be read: " + feed.problem())
            .findFirst()
            .orElse(
                handled || offered == null
                    ? ""
                    : status.isPaused()
                        ? "updates of the file are paused by a Puppet run that has not ended"
                        : "the template helper has not written the file; to see its log, run:"
                            + " journalctl -u discovery-templates");
    Duration patience = status.isPaused() && awaited.isEmpty() ? PUPPET_PATIENCE : PATIENCE;
    silentSince = waitsFor.isEmpty() ? NEVER : Math.min(silentSince, now);
    silence = silentSince != NEVER && now - silentSince >= patience.toNanos() ? waitsFor : "";
    boolean outdated = !silence.isEmpty() && !awaited.isEmpty();
    // A failure of the helper stands until it has succeeded, whatever it was given since.
    String why =
        Stream.of(outdated ? "" : problem, status.problem(), silence)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse("");
    if (!why.isEmpty()) {
      members.stuck();
    }
    return new State(
        template.path(),
        Stream.concat(
                template.sources().values().stream()
                    .filter(it -> it.kind().hasInstances() && !it.name().isEmpty())
                    .map(Source::name),
                selected.stream())
            .toList(),
        why,
        omitted,
        renderedOn == null || hostNames.isEmpty() ? Map.of() : renderedOn.slowNames());
  }

  /** Whether a time limit runs. */
  boolean isWaiting() {
    return silentSince != NEVER && silence.isEmpty();
  }
}
