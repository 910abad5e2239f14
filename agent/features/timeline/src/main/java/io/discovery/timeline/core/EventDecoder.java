package io.discovery.timeline.core;

import io.discovery.timeline.core.Event.Counts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link EventCodec} writes. Belongs to one thread.
 *
 * <p>One question may pass a million events. Frequent collections would make the heap grow, so it
 * creates only the objects that a reader needs, and uses them again. It reads components in loops:
 * with a call for each one, the optimising compiler needs 10 MiB, which stay resident.
 */
public final class EventDecoder {
  private static final EventKind[] KINDS = EventKind.values();
  private static final Event.Cause[] CAUSES = Event.Cause.values();

  // Positions among the numbers of an event.
  private static final int MILLIS = 0;
  private static final int COUNT = 1;
  private static final int BEFORE = 2;
  private static final int AFTER = 5;
  private static final int INDEX = 8;
  private static final int ORDINAL = 9;
  private static final int CAUSE = 10;
  private static final int DURATION = 11;
  private static final int SINCE_FIRST = 12;

  /** From the node to the version. */
  private static final int TEXTS = 7;

  /** Texts and counts that are kept for later events; a power of two. */
  private static final int RECENT = 512;

  private final byte[] bytes;
  private final Selection selection;
  private final Predicate<Event> reader;
  private final @Nullable CountsReader countsReader;
  private final boolean[] selectedKinds = new boolean[KINDS.length];

  /** The selected service in both cases; empty if bytes cannot be compared with its name. */
  private final byte[] lower;

  private final byte[] upper;
  private final long[] numbers = new long[SINCE_FIRST + 1];
  private final String[] texts = new String[TEXTS];
  private final @Nullable String[] recentTexts = new String[RECENT];
  private final @Nullable Counts[] recentCounts = new Counts[RECENT];
  private final long expired;
  private int at;
  private int end;

  /**
   * @param bytes may change between two events
   * @param expired the time before which no event is passed
   */
  public EventDecoder(byte[] bytes, Selection selection, long expired, Predicate<Event> reader) {
    this.bytes = bytes;
    this.selection = selection;
    this.expired = expired;
    this.reader = reader;
    String name = selection.service();
    String ascii = name.getBytes(StandardCharsets.UTF_8).length == name.length() ? name : "";
    lower = ascii.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
    upper = ascii.toUpperCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
    countsReader = selection.node().isEmpty() && reader instanceof CountsReader it ? it : null;
    for (int i = 0; i < KINDS.length; i++) {
      // Keys belong to no machine, and may be most of the events.
      selectedKinds[i] =
          selection.kinds().contains(KINDS[i])
              && (selection.node().isEmpty() || KINDS[i].group() != EventKind.Group.KEY);
    }
  }

  /**
   * Passes one event to the reader, if it is selected and this version knows its kind.
   *
   * @return whether the reader wants more
   * @throws IOException if the bytes are no event
   */
  public boolean pass(int offset, int length) throws IOException {
    int kind = length > 0 ? bytes[offset] : -1;
    if (kind < 0 || kind >= KINDS.length || !selectedKinds[kind]) {
      return true;
    }
    at = offset + 1;
    end = offset + length;
    int services = lower.length == 0 ? 0 : size();
    if (services > 0 && !hasService(services)) {
      return true;
    }
    if (countsReader != null && services > 0 && KINDS[kind].group() == EventKind.Group.INSTANCE) {
      readNumbers(INDEX);
      long millis = numbers[MILLIS];
      if (numbers[COUNT] == 1) {
        return millis < expired
            || !selection.overlaps(millis, millis)
            || countsReader.counts(millis, counts(BEFORE), counts(AFTER));
      }
    }
    at = offset + 1;
    return passWhole(KINDS[kind]);
  }

  private boolean passWhole(EventKind kind) throws IOException {
    List<String> services = list();
    readNumbers(numbers.length);
    readTexts(texts);
    int cause = (int) numbers[CAUSE];
    Event event =
        new Event(
            numbers[INDEX],
            (int) numbers[ORDINAL],
            numbers[MILLIS],
            kind,
            /* node= */ texts[0],
            services,
            /* subject= */ texts[1],
            cause >= 0 && cause < CAUSES.length ? CAUSES[cause] : Event.Cause.NONE,
            /* check= */ texts[2],
            /* text= */ texts[3],
            /* actor= */ texts[4],
            /* token= */ texts[5],
            /* version= */ texts[6],
            /* details= */ list(),
            numbers[DURATION],
            counts(BEFORE),
            counts(AFTER),
            (int) numbers[COUNT],
            numbers[MILLIS] - numbers[SINCE_FIRST]);
    return event.millis() < expired || !selection.matches(event) || reader.test(event);
  }

  /** Skips that many names, and returns whether the selected service is among them. */
  private boolean hasService(int count) throws IOException {
    boolean found = false;
    for (int i = 0; i < count; i++) {
      int length = size();
      int same = 0;
      if (length == lower.length) {
        while (same < length
            && (bytes[at + same] == lower[same] || bytes[at + same] == upper[same])) {
          same++;
        }
      }
      found |= same == lower.length;
      at += length;
    }
    return found;
  }

  private List<String> list() throws IOException {
    int count = size();
    if (count == 0) {
      return List.of();
    }
    String[] items = new String[count];
    readTexts(items);
    return List.of(items);
  }

  private void readTexts(String[] into) throws IOException {
    for (int i = 0; i < into.length; i++) {
      int length = size();
      into[i] = length == 0 ? "" : text(length);
      at += length;
    }
  }

  private String text(int length) {
    int slot = hash(length) & (RECENT - 1);
    String text = recentTexts[slot];
    if (text == null || text.length() != length || !isNext(text)) {
      text = new String(bytes, at, length, StandardCharsets.UTF_8);
      recentTexts[slot] = text;
    }
    return text;
  }

  private int hash(int length) {
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + bytes[at + i];
    }
    return hash;
  }

  /** Only ASCII can be equal, because other bytes are negative. */
  private boolean isNext(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) != bytes[at + i]) {
        return false;
      }
    }
    return true;
  }

  private @Nullable Counts counts(int position) {
    int healthy = (int) numbers[position] - 1;
    int answered = (int) numbers[position + 1];
    int total = (int) numbers[position + 2];
    if (healthy < 0) {
      return null;
    }
    int slot = healthy & (RECENT - 1);
    Counts counts = recentCounts[slot];
    if (counts == null
        || counts.healthy() != healthy
        || counts.answered() != answered
        || counts.total() != total) {
      counts = new Counts(healthy, answered, total);
      recentCounts[slot] = counts;
    }
    return counts;
  }

  /** The number of bytes or texts that follow; most have one byte. */
  private int size() throws IOException {
    long size = at < end && bytes[at] >= 0 ? bytes[at++] : number();
    if (size < 0 || size > end - at) {
      throw new IOException("a text is longer than its event");
    }
    return (int) size;
  }

  private void readNumbers(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      numbers[i] = at < end && bytes[at] >= 0 ? bytes[at++] : number();
    }
  }

  private long number() throws IOException {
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
