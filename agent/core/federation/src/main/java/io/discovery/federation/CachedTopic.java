package io.discovery.federation;

import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.codec.StateStream;
import org.jspecify.annotations.Nullable;

/** A topic in a {@link TopicCache}. Its public methods may be called by any thread. */
public final class CachedTopic {
  /**
   * The content of a topic.
   *
   * @param view has the same registry object until the version changes
   * @param encoded the view as it has arrived, for the next difference and for client agents
   * @param currentAt the view contains every change that was committed until then
   */
  public record Content(Snapshot view, EncodedTopic encoded, Version version, long currentAt) {}

  final Topic.Subscribable topic;
  final Poller poller;
  volatile @Nullable Content content;
  volatile boolean used;

  /** When a use was last noticed. */
  long usedAt;

  /** Size of the encoded content, bytes. */
  int bytes;

  /** Whether a poll has named the topic. */
  boolean polled;

  /** Whether the next poll asks for the whole content, because a difference did not fit. */
  boolean needsWhole;

  /** The index of the version that has arrived last. {@link TopicCache#invalidate} keeps it. */
  long receivedIndex;

  /** Whether polls have the publisher compare the content, and not only its version. */
  boolean unverified;

  /** Has read the encoded content. */
  private StateStream.Decoder decoder = new StateStream.Decoder(Parts.NONE);

  CachedTopic(Topic.Subscribable topic, Poller poller, long now) {
    this.poller = poller;
    this.topic = topic;
    usedAt = now;
  }

  /** Returns the content, or null if it has not arrived yet, and records the use. */
  public @Nullable Content read() {
    // Most reads need no write, which would make the threads of DNS and HTTP wait for each other.
    if (!used) {
      used = true;
    }
    return content;
  }

  /** Returns the content without recording a use. */
  public @Nullable Content peek() {
    return content;
  }

  /** Whether the topic is about something that exists. Clients can invent any number of names. */
  boolean exists() {
    Content now = content;
    return now != null && TopicView.exists(now.view(), topic);
  }

  Poll.Wanted wanted() {
    Content now = content;
    return now == null
        ? new Poll.Wanted(topic, Version.NONE)
        : new Poll.Wanted(
            topic,
            now.version(),
            needsWhole ? 0 : now.encoded().checksum(),
            unverified ? now.encoded().digest() : 0);
  }

  /**
   * Decodes what becomes the next content; throws {@link IllegalArgumentException}. Each subscriber
   * of a large service does this for each change.
   */
  Snapshot decode(byte[] next) {
    Content now = content;
    if (now == null || !decoder.update(now.encoded().bytes(), next)) {
      decoder = new StateStream.Decoder(Parts.NONE);
      decoder.accept(next, 0, next.length);
    }
    return decoder.finish();
  }
}
