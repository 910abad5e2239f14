package io.discovery.backend.clientrpc;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.forwarding.TopicUpdate;
import io.discovery.catalog.AclRule;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateStream;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import java.io.ByteArrayOutputStream;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches the encoded contents of topics, so that each is encoded once for all client agents that
 * follow it. The least recently used content is evicted first. Used by one thread.
 */
final class TopicViewCache {
  /** Maximum size of the cache, bytes: some hundred services with a hundred instances each. */
  private static final int MAX_BYTES = 8 << 20;

  private static final int FIRST_CAPACITY = 64;
  private static final float LOAD = 0.75f;

  /**
   * The content of a topic at one index.
   *
   * @param state the content as a stream of {@link StateStream}
   * @param answer the content as a complete response for every client, or null if it takes several
   *     parts
   */
  private record Encoded(
      long mark, @Nullable UUID cluster, long index, byte[] state, byte @Nullable [] answer) {}

  /** Agents that see the same of a topic share its encoding. */
  private record Key(Topic topic, Permissions visibility) {
    /** An agent compares its whole node with its local state, whatever services it may read. */
    static Key of(Topic topic, Permissions permissions) {
      boolean whole =
          permissions.readsRegistry()
              || (topic instanceof Topic.OfNode node
                  && permissions.allows(Requirement.write(AclRule.Resource.NODE, node.name())));
      return new Key(topic, whole ? Permissions.BuiltIn.ALL : permissions);
    }

    Snapshot view(Snapshot snapshot) {
      return visibility == Permissions.BuiltIn.ALL
          ? TopicView.of(snapshot, topic)
          : Visibility.of(snapshot, topic, visibility).snapshot();
    }
  }

  private final LinkedHashMap<Key, Encoded> encoded =
      new LinkedHashMap<>(FIRST_CAPACITY, LOAD, true);
  private long bytes;

  /**
   * Returns the response to a client that does not have the current content. The bytes must not be
   * changed.
   *
   * @param tickets keeps the rest of a long response and returns its number
   */
  byte[] answer(
      Snapshot snapshot,
      Topic topic,
      Permissions permissions,
      @Nullable UUID cluster,
      ToLongFunction<ResponsePart.Continuation> tickets) {
    Encoded now = encoded(snapshot, Key.of(topic, permissions), cluster);
    byte[] shared = now.answer();
    return shared != null
        ? shared
        : ForwardingCodec.encode(
            new TopicUpdate(cluster, now.index(), now.mark(), ResponsePart.of(now.state())),
            tickets);
  }

  private Encoded encoded(Snapshot snapshot, Key key, @Nullable UUID cluster) {
    long mark = TopicView.mark(snapshot, key.topic());
    Encoded known = encoded.get(key);
    if (known != null && known.mark() == mark && Objects.equals(cluster, known.cluster())) {
      return known;
    }
    Encoded made = encode(snapshot, key, cluster, mark);
    Encoded before = encoded.put(key, made);
    bytes += made.state().length - (before == null ? 0 : before.state().length);
    Iterator<Map.Entry<Key, Encoded>> oldest = encoded.entrySet().iterator();
    while (bytes > MAX_BYTES && oldest.hasNext()) {
      bytes -= oldest.next().getValue().state().length;
      oldest.remove();
    }
    return made;
  }

  private static Encoded encode(Snapshot snapshot, Key key, @Nullable UUID cluster, long mark) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    StateStream.encode(key.view(snapshot)).forEachRemaining(all::writeBytes);
    byte[] state = all.toByteArray();
    ResponsePart whole = ResponsePart.of(state);
    byte[] answer =
        whole.continuation() == null
            ? ForwardingCodec.encode(
                new TopicUpdate(cluster, snapshot.index(), mark, whole), _ -> 0)
            : null;
    return new Encoded(mark, cluster, snapshot.index(), state, answer);
  }
}
