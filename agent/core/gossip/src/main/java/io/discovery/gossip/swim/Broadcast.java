package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import org.jspecify.annotations.Nullable;

/** A message that is being sent to all members. */
public final class Broadcast implements Comparable<Broadcast> {
  final Message message;

  /** Replaces an older broadcast of the same name; null if it replaces none. */
  final @Nullable String name;

  /**
   * Whether it is sent after all that are not deferred, because it is about a member that may be
   * invented.
   */
  final boolean deferred;

  /** Encoded size, bytes. */
  final int size;

  final long id;

  /** Number of packets in which it was sent. */
  int transmits;

  private boolean spent;

  Broadcast(
      Message message, @Nullable String name, boolean deferred, int size, long id, int transmits) {
    this.message = message;
    this.name = name;
    this.deferred = deferred;
    this.size = size;
    this.id = id;
    this.transmits = transmits;
  }

  /** Whether it was sent often enough, or a newer one has replaced it. */
  public boolean isSpent() {
    return spent;
  }

  void spend() {
    spent = true;
  }

  /** Orders by number of transmissions, then the largest first, then the newest. */
  @Override
  public int compareTo(Broadcast other) {
    if (deferred != other.deferred) {
      return deferred ? 1 : -1;
    }
    if (transmits != other.transmits) {
      return Integer.compare(transmits, other.transmits);
    }
    return size != other.size ? Integer.compare(other.size, size) : Long.compare(other.id, id);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(id);
  }
}
