package io.discovery.federation;

/**
 * The answer to a {@link Poll} for one topic.
 *
 * <p>{@code currentMillis} is the time until which the content contains every change, counted from
 * the arrival of the poll. It is negative if the publisher has been outdated since before that.
 */
public sealed interface Update {
  /**
   * The subscriber's content is still valid.
   *
   * @param index of the publisher's state, if that has the same content; else 0
   */
  record Unchanged(long currentMillis, long index) implements Update {}

  /**
   * A new content.
   *
   * @param content the topic's view as a {@link io.discovery.catalog.codec.StateStream}
   * @param difference whether it is only the difference from the subscriber's content; see {@link
   *     EncodedTopic}
   */
  record Changed(Version version, byte[] content, boolean difference, long currentMillis)
      implements Update {
    /** A whole content. */
    public Changed(Version version, byte[] content, long currentMillis) {
      this(version, content, false, currentMillis);
    }

    /** Returns the same update with a part of its content, or with the whole in place of a part. */
    public Changed with(byte[] other) {
      return new Changed(version, other, difference, currentMillis);
    }
  }

  /** A later answer will have the topic: it is being fetched, or this answer is full. */
  record Postponed() implements Update {}

  /** The publisher cannot get the topic now. The subscriber keeps the content that it has. */
  record Unavailable(String why) implements Update {}

  /** The content is larger than an answer may be. */
  record TooLarge() implements Update {}
}
