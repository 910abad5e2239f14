package io.discovery.federation;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.StateStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers a {@link Poll}. */
public final class Publisher {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** What a publisher has of a topic. */
  public sealed interface Found {}

  /**
   * A topic with its content.
   *
   * @param index of the state from which it is; 0 if the subscriber has no use for that
   * @param currentAt the content contains every change until then
   * @param encoded returns what the subscriber may read, from {@link #encode}; called only if that
   *     is sent
   */
  public record Content(Version version, long index, long currentAt, Supplier<EncodedTopic> encoded)
      implements Found {}

  /** A topic without content, and the answer for it. */
  public record Missing(Update update) implements Found {}

  private Publisher() {}

  /**
   * Returns the answer, or null if it has no news and may wait.
   *
   * @param arrivedAt when the poll arrived
   * @param mayWait false once the poll has waited long enough
   */
  public static @Nullable List<Update> answer(
      Poll poll, Function<Topic.Subscribable, Found> source, long arrivedAt, boolean mayWait) {
    List<Update> updates = new ArrayList<>(poll.topics().size());
    int most = poll.scope().maxAnswerBytes;
    int room = most;
    boolean news = false;
    for (Poll.Wanted wanted : poll.topics()) {
      Update update =
          switch (source.apply(wanted.topic())) {
            case Missing missing -> missing.update();
            case Content content -> update(content, wanted, arrivedAt, room > 0, most);
          };
      if (update instanceof Update.Changed changed) {
        room -= changed.content().length;
        update = room < 0 ? new Update.Postponed() : update;
      }
      news |= isNews(update, wanted);
      updates.add(update);
    }
    return news || !mayWait || poll.atOnce() ? updates : null;
  }

  private static Update update(
      Content content, Poll.Wanted wanted, long arrivedAt, boolean hasRoom, int maxBytes) {
    Version seen = wanted.seen();
    long current = Math.floorDiv(content.currentAt() - arrivedAt, NANOS_PER_MILLI);
    // A content that was current after the poll was sent cannot be older than the subscriber's.
    Version version =
        current > 0 && content.version().precedes(seen)
            ? content.version().reverted()
            : content.version();
    if (!version.replaces(seen) && !differs(content, wanted)) {
      // An index also tells the subscriber that the contents were compared.
      long valid = wanted.digest() == 0 ? content.index() : Math.max(content.index(), seen.index());
      return new Update.Unchanged(current, content.version().equals(seen) ? valid : 0);
    }
    if (!hasRoom) {
      return new Update.Postponed();
    }
    EncodedTopic encoded = content.encoded().get();
    if (encoded.exceeds(maxBytes)) {
      return new Update.TooLarge();
    }
    byte[] difference = encoded.since(wanted.base());
    return difference == null
        ? new Update.Changed(version, encoded.bytes(), current)
        : new Update.Changed(version, difference, true, current);
  }

  /** Reverted servers use their indexes again, so one version can have two contents. */
  private static boolean differs(Content content, Poll.Wanted wanted) {
    return wanted.digest() != 0
        && content.version().equals(wanted.seen())
        && content.encoded().get().digest() != wanted.digest();
  }

  /** Encodes the view of a topic. Of one that is too large, it returns only enough to show that. */
  public static byte[] encode(Snapshot view, Scope scope) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Iterator<byte[]> records = StateStream.encode(view);
    while (records.hasNext() && bytes.size() <= scope.maxAnswerBytes) {
      bytes.writeBytes(records.next());
    }
    return bytes.toByteArray();
  }

  private static boolean isNews(Update update, Poll.Wanted wanted) {
    return switch (update) {
      case Update.Changed _, Update.TooLarge _ -> true;
      // A client waits for a topic without content.
      case Update.Unavailable _ -> wanted.seen().equals(Version.NONE);
      case Update.Unchanged _, Update.Postponed _ -> false;
    };
  }
}
