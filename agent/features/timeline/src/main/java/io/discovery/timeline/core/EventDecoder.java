package io.discovery.timeline.core;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link EventCodec} writes. One question may pass a million events, so it creates only
 * the objects that a selection needs. Belongs to one thread.
 */
public final class EventDecoder {
  private static final EventKind[] KINDS = EventKind.values();
  private static final Event.Cause[] CAUSES = Event.Cause.values();

  private final byte[] bytes;
  private final Selection selection;
  private final byte[] serviceName;
  private final List<String> onlyService;
  private int at;
  private int end;

  public EventDecoder(byte[] bytes, Selection selection) {
    this.bytes = bytes;
    this.selection = selection;
    serviceName = selection.service().getBytes(StandardCharsets.UTF_8);
    onlyService = List.of(selection.service());
  }

  /**
   * Decodes one event; null if it is of other services, or if only a later version knows its kind.
   *
   * @throws IOException if the bytes are no event
   */
  public @Nullable Event decode(int offset, int length) throws IOException {
    at = offset;
    end = offset + length;
    int kind = (int) number();
    if (kind < 0 || kind >= KINDS.length) {
      return null;
    }
    boolean whole =
        selection.detail() == Selection.Detail.ALL
            || KINDS[kind].group() != EventKind.Group.INSTANCE;
    long index = number();
    int ordinal = (int) number();
    long millis = number();
    String node = text(whole || !selection.node().isEmpty());
    List<String> services = services();
    if (!services.isEmpty() && !selection.includesAny(services)) {
      return null;
    }
    String subject = text(whole);
    int cause = (int) number();
    String check = text(whole);
    String text = text(whole);
    String actor = text(whole);
    String token = text(whole);
    String version = text(whole);
    List<String> details = texts();
    long duration = number();
    Event.Counts before = counts();
    Event.Counts after = counts();
    int count = (int) number();
    long zigZag = number();
    return new Event(
        index,
        ordinal,
        millis,
        KINDS[kind],
        node,
        services,
        subject,
        cause >= 0 && cause < CAUSES.length ? CAUSES[cause] : Event.Cause.NONE,
        check,
        text,
        actor,
        token,
        version,
        details,
        duration,
        before,
        after,
        count,
        millis - ((zigZag >>> 1) ^ -(zigZag & 1)));
  }

  private List<String> services() throws IOException {
    int start = at;
    if (number() == 1) {
      int length = size();
      at += length;
      if (Arrays.equals(bytes, at - length, at, serviceName, 0, serviceName.length)) {
        return onlyService;
      }
    }
    at = start;
    return texts();
  }

  private List<String> texts() throws IOException {
    int count = size();
    if (count == 0) {
      return List.of();
    }
    String[] texts = new String[count];
    for (int i = 0; i < count; i++) {
      texts[i] = text(/* wanted= */ true);
    }
    return List.of(texts);
  }

  private String text(boolean wanted) throws IOException {
    int length = size();
    at += length;
    return wanted && length > 0
        ? new String(bytes, at - length, length, StandardCharsets.UTF_8)
        : "";
  }

  private Event.@Nullable Counts counts() throws IOException {
    return number() == 0 ? null : new Event.Counts((int) number(), (int) number(), (int) number());
  }

  /** The number of bytes or texts that follow. */
  private int size() throws IOException {
    long size = number();
    if (size < 0 || size > end - at) {
      throw new IOException("a text is longer than its event");
    }
    return (int) size;
  }

  /** Most numbers have one byte. */
  private long number() throws IOException {
    return at < end && bytes[at] >= 0 ? bytes[at++] : longNumber();
  }

  private long longNumber() throws IOException {
    long number = 0;
    for (int shift = 0; at < end; shift += 7) {
      byte next = bytes[at++];
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
    throw new IOException("an event ends within a number");
  }
}
