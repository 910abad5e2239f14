package io.discovery.templates;

import io.discovery.api.parts.AgentParts;
import io.discovery.backend.forwarding.QueryFollower;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.document.secret.CommandLine;
import io.discovery.os.FileFailure;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the declared templates whenever their sources change, and has the helper write them.
 * Templates with the same reload command are given to it together, at most once in their interval.
 */
final class TemplateLoop {
  private static final Duration POLL = Duration.ofMillis(250);

  /** The pause before a failed write, validation or reload is repeated doubles from this one. */
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  /** The helper also runs this often without a change, to undo edits by hand. */
  private static final Duration RESYNC = Duration.ofMinutes(1);

  private static final System.Logger LOG = System.getLogger("io.discovery.templates");

  private final AgentParts agent;
  private final QueryFollower.Owner owner;
  private final Helper helper;
  private final Scheduler scheduler;
  private final Loop loop;
  private final TemplateCheck check;
  private final HostNames names;
  private final Map<Template, Follower> followers = new LinkedHashMap<>();

  /** When each reload command may run again. */
  private final Map<Object, Long> reloadAt = new HashMap<>();

  private volatile List<Template> declared = List.of();
  private volatile List<Follower.State> states = List.of();
  private volatile List<Follower> published = List.of();
  private @Nullable List<Template> followed;
  private long triggeredAt;
  private final Backoff retries = new Backoff(FIRST_RETRY, RESYNC);

  TemplateLoop(
      AgentParts agent,
      RequestForwarder api,
      Helper helper,
      HostNames.Lookup lookup,
      Scheduler scheduler) {
    this.agent = agent;
    this.helper = helper;
    this.scheduler = scheduler;
    loop = scheduler.loop("templates", this::step);
    owner = new QueryFollower.Owner(api, agent.node(), loop);
    check = new TemplateCheck(agent.local());
    names = new HostNames(lookup, helper, loop);
  }

  /** Any thread. */
  void use(List<Template> templates) {
    declared = templates;
    loop.wake();
  }

  /** Any thread. */
  List<Follower.State> states() {
    return states;
  }

  /** The files whose consumers may still use one of these instances. Any thread. */
  List<String> poolsWith(String datacenter, List<InstanceKey> instances) {
    return published.stream()
        .filter(each -> instances.stream().anyMatch(it -> each.members.has(datacenter, it)))
        .map(each -> each.template.path())
        .toList();
  }

  private Duration step() {
    long now = scheduler.nanos();
    boolean changed = follow(declared);
    Machine machine = Machine.of(agent, names.receive(now));
    followers.values().forEach(each -> each.receive(now, machine));
    followers.values().forEach(each -> each.lookups().forEach(agent.lookups()::note));
    followNames(now);
    changed |= offer(now);
    if (changed) {
      retries.reset();
      trigger(now);
    }
    followers.values().stream()
        .flatMap(each -> each.feeds().stream())
        .forEach(feed -> feed.follow(now, owner));
    publish(followers.values().stream().map(each -> each.state(now, helper)).toList(), now);
    boolean unconfirmed = followers.values().stream().anyMatch(Follower::isUnconfirmed);
    Duration pause = unconfirmed ? retries.peek() : RESYNC;
    if (!followers.isEmpty() && now - triggeredAt >= pause.toNanos()) {
      var _ = retries.next();
      trigger(now);
    }
    if (followers.isEmpty()) {
      return Loop.UNTIL_WOKEN;
    }
    boolean waits =
        followers.values().stream().anyMatch(each -> each.isWaiting() || each.hasNews());
    return unconfirmed || waits ? POLL : TemplateCheck.REPEAT;
  }

  /** Returns whether the declarations have changed. */
  private boolean follow(List<Template> templates) {
    if (templates.equals(followed)) {
      return false;
    }
    followed = templates;
    followers.values().stream()
        .filter(each -> !templates.contains(each.template))
        .forEach(each -> each.feeds().forEach(Feed::cancel));
    followers.keySet().retainAll(templates);
    templates.forEach(each ->
        followers.computeIfAbsent(
            each, _ -> new Follower(each, new RemoteAnswers(each, helper, scheduler::millis))));
    try {
      helper.keepOnly(templates.stream().map(Template::id).toList());
    } catch (IOException e) {
      warn(e);
    }
    return true;
  }

  private void followNames(long now) {
    names.follow(
        followers.values().stream()
            .flatMap(each -> each.hostNames().stream())
            .collect(Collectors.toSet()),
        now);
    try {
      names.store();
    } catch (IOException e) {
      warn(e);
    }
  }

  /** Equal for the files that are reloaded together. */
  private static Object commandOf(Template template) {
    CommandLine command = template.installation().reload();
    return command.isEmpty() ? template.path() : command;
  }

  /** Returns whether the helper has got a new content. */
  private boolean offer(long now) {
    reloadAt.values().removeIf(at -> at <= now);
    Map<Object, Long> next = new HashMap<>();
    Set<Object> resolving =
        followers.values().stream()
            .filter(each -> each.hasNews() && !names.areSettled(each.hostNames(), false, now))
            .map(each -> commandOf(each.template))
            .collect(Collectors.toSet());
    for (Follower each : followers.values()) {
      Template template = each.template;
      Object command = commandOf(template);
      Long waits = reloadAt.get(command);
      if (each.hasNews() && waits != null) {
        loop.wakeWithin(scheduler.until(waits));
      } else if (each.hasNews()
          && !resolving.contains(command)
          && names.areSettled(each.hostNames(), !each.hasOffered(), now)
          && each.offer(helper)) {
        next.merge(command, now + template.interval().toNanos(), Math::max);
      }
    }
    reloadAt.putAll(next);
    return !next.isEmpty();
  }

  private void trigger(long now) {
    triggeredAt = now;
    try {
      helper.trigger();
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(IOException e) {
    LOG.log(
        System.Logger.Level.WARNING,
        "cannot pass updates to the template helper (discovery-templates): " + FileFailure.why(e));
  }

  private void publish(List<Follower.State> next, long now) {
    for (Follower.State each : next) {
      if (!each.problem().isEmpty() && !states.contains(each)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "the template for " + each.path() + " is stuck: " + each.problem());
      }
    }
    states = next;
    published = List.copyOf(followers.values());
    check.report(next, followers.keySet(), now);
  }

  void close() {
    loop.close();
  }
}
