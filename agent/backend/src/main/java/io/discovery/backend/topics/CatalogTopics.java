package io.discovery.backend.topics;

import io.discovery.acl.Permissions;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.EncodedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.Version;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The topics of this server's catalog for subscribers. Each content is encoded once for all who see
 * the same of it; the least recently used one is evicted first. Used by one thread.
 */
public final class CatalogTopics {
  /**
   * Maximum size of the encoded contents, bytes: some hundred services with a hundred instances
   * each. Their differences add at most half of that.
   */
  private static final int MAX_BYTES = 8 << 20;

  private static final int ENTRY_BYTES = 200;

  private record Key(Topic topic, Permissions visible) {}

  private record Encoded(Version version, EncodedTopic content) {
    /** Also counts the entry itself, so that entries without bytes are bounded, too. */
    int size() {
      return ENTRY_BYTES + content.bytes().length;
    }
  }

  private final CatalogAccess catalog;
  private final Scope scope;

  /** The most recently used one is last. */
  private final LinkedHashMap<Key, Encoded> encoded = new LinkedHashMap<>();

  private long bytes;

  /**
   * @param scope as the subscribers see this datacenter
   */
  public CatalogTopics(CatalogAccess catalog, Scope scope) {
    this.catalog = catalog;
    this.scope = scope;
  }

  /**
   * Returns a topic of a state.
   *
   * @param visible returns what the subscriber may read; called only if the content is sent
   */
  public Publisher.Content find(
      Snapshot state, Topic topic, long epoch, long currentAt, Supplier<Permissions> visible) {
    return find(state, topic, new Version(epoch, TopicView.mark(state, topic)), currentAt, visible);
  }

  /** The same for a caller that makes the version. */
  public Publisher.Content find(
      Snapshot state, Topic topic, Version version, long currentAt, Supplier<Permissions> visible) {
    return new Publisher.Content(
        version,
        scope == Scope.LOCAL ? state.index() : 0,
        currentAt,
        () -> content(state, topic, version, visible.get()));
  }

  private EncodedTopic content(Snapshot state, Topic topic, Version version, Permissions visible) {
    Key key = new Key(topic, visible.readsRegistry() ? Permissions.BuiltIn.ALL : visible);
    Encoded known = encoded.get(key);
    if (known == null || !known.version().equals(version)) {
      bytes -= known == null ? 0 : known.size();
      EncodedTopic before = known == null ? EncodedTopic.NONE : known.content();
      known = new Encoded(version, next(before, view(state, topic, visible)));
      bytes += known.size();
    }
    encoded.putLast(key, known);
    while (bytes > MAX_BYTES && encoded.size() > 1) {
      bytes -= encoded.pollFirstEntry().getValue().size();
    }
    return known.content();
  }

  /** A content that is too large would displace all others, and be encoded for each subscriber. */
  private EncodedTopic next(EncodedTopic before, Snapshot view) {
    byte[] content = Publisher.encode(view, scope);
    return content.length > scope.maxAnswerBytes ? EncodedTopic.TOO_LARGE : before.next(content);
  }

  /** Encodes what a subscriber may read of a topic. */
  public static byte[] encode(Snapshot state, Topic topic, Permissions visible, Scope scope) {
    return Publisher.encode(view(state, topic, visible), scope);
  }

  private static Snapshot view(Snapshot state, Topic topic, Permissions visible) {
    return visible.readsRegistry()
        ? TopicView.of(state, topic)
        : Visibility.of(state, topic, visible).snapshot();
  }

  /** Calls {@code wake} once, when a topic of the poll has changed since that state. */
  public CatalogAccess.Watch watch(Snapshot state, Poll poll, Runnable wake) {
    Set<Topic> sources = new HashSet<>();
    poll.topics().forEach(each -> sources.addAll(TopicView.sources(state, each.topic())));
    if (scope == Scope.REMOTE) {
      // The epoch depends on them. A client agent is told of its permissions by another call.
      sources.add(new Topic.Acls());
    }
    if (sources.size() == 1) {
      // The usual case, for tens of thousands of polls.
      Topic only = sources.iterator().next();
      return catalog.watch(only, state.indexOf(only), wake);
    }
    AtomicBoolean woken = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!woken.getAndSet(true)) {
            wake.run();
          }
        };
    List<CatalogAccess.Watch> watches =
        sources.stream().map(each -> catalog.watch(each, state.indexOf(each), once)).toList();
    return () -> watches.forEach(CatalogAccess.Watch::cancel);
  }
}
