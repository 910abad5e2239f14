package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.ConnectionOrder;
import io.discovery.federation.EncodedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.raft.ReadConsistency;
import io.discovery.world.World;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What one process of a server does for the other datacenter. It ends with the process. */
final class SiteServer {
  private static final long DIAL_NANOS = DatacenterRun.SECOND;

  /** A connection that this server uses for its requests, and the calls that wait on it. */
  private static final class Link {
    final WanLine.Connection connection;
    final SiteServer peer;
    final Set<Runnable> unanswered = new LinkedHashSet<>();

    Link(WanLine.Connection connection, SiteServer peer) {
      this.connection = connection;
      this.peer = peer;
    }
  }

  final TopicReader reader;
  private final Site site;
  private final Site other;
  private final Server server;
  private final ServerProcess process;
  private final World world;
  private final ConnectionOrder<Link> links = new ConnectionOrder<>();
  private @Nullable Long currentAt;
  private final Map<Topic, EncodedTopic> encoded = new HashMap<>();

  SiteServer(Site site, Site other, Server server, ServerProcess process) {
    this.site = site;
    this.other = other;
    this.server = server;
    this.process = process;
    world = server.world;

    reader =
        new TopicReader(world, (poll, callback) -> poll(poll, links.all().iterator(), callback));
    dial();
  }

  boolean isRunning() {
    return process.equals(server.running());
  }

  private void dial() {
    for (Link each : links.all()) {
      if (!isRunning() || !each.peer.isRunning()) {
        each.connection.close();
      }
    }
    if (!isRunning()) {
      reader.stop();
      return;
    }
    for (SiteServer peer : other.running()) {
      boolean connected = links.all().stream().anyMatch(each -> each.peer.equals(peer));
      WanLine.Connection connection = connected ? null : site.line.connect();
      if (connection != null) {
        Link link = new Link(connection, peer);
        links.add(link);
        connection.whenClosed(() -> closed(link));
      }
    }
    world.after(DIAL_NANOS, this::dial);
  }

  private void closed(Link link) {
    links.remove(link);
    List.copyOf(link.unanswered).forEach(Runnable::run);
    link.unanswered.clear();
  }

  /** Has the peer do the work. The callback gets its result, or null if there is none. */
  private <T> void call(
      Link link, Consumer<Consumer<@Nullable T>> work, Consumer<@Nullable T> callback) {
    Runnable failed = () -> callback.accept(null);
    link.unanswered.add(failed);
    Consumer<@Nullable T> answer =
        result ->
            link.connection.send(
                1,
                () -> {
                  if (link.unanswered.remove(failed)) {
                    callback.accept(result);
                  }
                });
    link.connection.send(
        0, () -> link.peer.server.act(link.peer.process, () -> work.accept(answer)));
  }

  private void poll(Poll poll, Iterator<Link> left, Consumer<@Nullable List<Update>> callback) {
    if (!left.hasNext()) {
      callback.accept(null);
      return;
    }
    Link link = left.next();
    Consumer<@Nullable List<Update>> answered =
        updates -> {
          if (updates == null) {
            links.avoid(link);
            poll(poll, left, callback);
          } else {
            links.answered(link, updates);
            callback.accept(updates);
          }
        };
    if (link.connection.isClosed()) {
      answered.accept(null);
    } else {
      this.<List<Update>>call(link, answer -> link.peer.publish(poll, answer), answered);
    }
  }

  private void publish(Poll poll, Consumer<@Nullable List<Update>> callback) {
    long askedAt = world.now();
    process.confirm(
        ReadConsistency.LEASE,
        confirmed -> {
          if (confirmed && (currentAt == null || currentAt < askedAt)) {
            currentAt = askedAt;
          }
        });
    TopicReader.hold(world, poll, askedAt, this::ownTopics, callback);
  }

  private @Nullable Function<Topic.Subscribable, Publisher.Found> ownTopics() {
    Long since =
        site.bug == DatacenterRun.Bug.NO_CONFIRMATION ? Long.valueOf(world.now()) : currentAt;
    if (since == null || !isRunning()) {
      return null;
    }
    Snapshot state = process.published();
    return topic ->
        new Publisher.Content(
            new Version(1, TopicView.mark(state, topic)), 0, since, () -> encode(state, topic));
  }

  private EncodedTopic encode(Snapshot state, Topic topic) {
    EncodedTopic next =
        encoded
            .getOrDefault(topic, EncodedTopic.NONE)
            .next(Publisher.encode(TopicView.of(state, topic), Scope.REMOTE));
    encoded.put(topic, next);
    return next;
  }

  /** Answers a client agent from this server's copy. */
  void relay(Poll poll, Consumer<@Nullable List<Update>> callback) {
    TopicReader.hold(world, poll, world.now(), () -> isRunning() ? this::copied : null, callback);
  }

  private Publisher.Found copied(Topic.Subscribable topic) {
    CachedTopic.Content content = reader.read(topic);
    if (content == null) {
      return new Publisher.Missing(
          links.all().isEmpty() ? new Update.Unavailable("no path") : new Update.Postponed());
    }
    long since =
        site.bug == DatacenterRun.Bug.RELAY_FORGETS_AGE ? world.now() : content.currentAt();
    return new Publisher.Content(content.version(), 0, since, content::encoded);
  }

  /** Forwards a write to the other datacenter. */
  void write(Command command, Consumer<Site.Told> callback) {
    write(command, links.all().iterator(), callback);
  }

  private void write(Command command, Iterator<Link> left, Consumer<Site.Told> callback) {
    if (!left.hasNext()) {
      callback.accept(Site.Told.NO_PATH);
      return;
    }
    Link link = left.next();
    boolean sent = !link.connection.isClosed();
    Consumer<Site.@Nullable Told> answered =
        told -> {
          if (told != null) {
            callback.accept(told);
          } else if (ConnectionOrder.mayRepeat(
              site.bug == DatacenterRun.Bug.REPEATS_WRITES, sent)) {
            write(command, left, callback);
          } else {
            callback.accept(Site.Told.UNKNOWN);
          }
        };
    if (sent) {
      this.<Site.Told>call(link, answer -> other.submit(command, answer), answered);
    } else {
      answered.accept(null);
    }
  }
}
