package io.discovery.timeline.store;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.timeline.core.Block;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventCodec;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.core.Span;
import io.discovery.timeline.core.Summaries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The bytes of blocks, in files and between servers; package-info.java has the layout. */
final class BlockFormat {
  static final int HEADER_BYTES = 80;

  /** Largest block and file, bytes. In Base64, it fits into one message between servers. */
  static final int MAX_BYTES = 320 << 10;

  /** "DTL1". */
  private static final int MAGIC = 0x44544c31;

  /** The length of an event, and the mask of its names. */
  static final int PREFIX_BYTES = Integer.BYTES + Long.BYTES;

  private static final int NODE_BITS = 0;
  private static final int SERVICE_BITS = 32;
  private static final long ANY_NAME = 0xffff_ffffL;

  /**
   * Describes a block, or consecutive ones.
   *
   * @param earliest the lowest time of the span and its events, ms since the epoch
   * @param latest the highest one
   */
  record Extent(Span span, long earliest, long latest, int bytes) {
    Extent followedBy(Extent next) {
      return new Extent(
          span.until(next.span.to()),
          Math.min(earliest, next.earliest),
          Math.max(latest, next.latest),
          bytes + next.bytes);
    }
  }

  private BlockFormat() {}

  static byte[] encode(Block block) {
    Span span = block.span();
    long earliest = Math.min(span.from().millis(), span.to().millis());
    long latest = Math.max(span.from().millis(), span.to().millis());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(new byte[HEADER_BYTES]);
    byte[] prefix = new byte[PREFIX_BYTES];
    for (Event each : block.events()) {
      byte[] event = EventCodec.encode(each);
      ByteBuffer.wrap(prefix).putInt(event.length).putLong(mask(each));
      out.writeBytes(prefix);
      out.writeBytes(event);
      earliest = Math.min(earliest, each.firstMillis());
      latest = Math.max(latest, each.millis());
    }
    byte[] bytes = out.toByteArray();
    ByteBuffer header = ByteBuffer.wrap(bytes).putInt(MAGIC).putInt(bytes.length);
    header.putLong(span.cluster().getMostSignificantBits());
    header.putLong(span.cluster().getLeastSignificantBits());
    header.putLong(span.from().index()).putLong(span.from().millis());
    header.putLong(span.to().index()).putLong(span.to().millis());
    header.putLong(earliest).putLong(latest);
    header.putInt(crc(bytes, HEADER_BYTES, bytes.length));
    header.putInt(crc(bytes, 0, header.position()));
    return bytes;
  }

  /** Encodes a block with as many summaries as it needs to fit into that size, if it can. */
  static byte[] encode(Block block, int most) {
    byte[] bytes = encode(block);
    for (int budget = most; bytes.length > most && budget > 0; ) {
      budget = budget * 3 / 4;
      bytes = encode(new Block(block.span(), Summaries.limit(block.events(), budget)));
    }
    return bytes;
  }

  /** Reads the header at an offset; null if it is incomplete or damaged. */
  static @Nullable Extent header(byte[] bytes, int at, int end) {
    ByteBuffer in = ByteBuffer.wrap(bytes, at, end - at);
    int checksum = at + HEADER_BYTES - Integer.BYTES;
    if (in.remaining() < HEADER_BYTES
        || in.getInt() != MAGIC
        || in.getInt(checksum) != crc(bytes, at, checksum)) {
      return null;
    }
    int length = in.getInt();
    Span span =
        new Span(
            new UUID(in.getLong(), in.getLong()),
            new Position(in.getLong(), in.getLong()),
            new Position(in.getLong(), in.getLong()));
    return length < HEADER_BYTES || length > MAX_BYTES
        ? null
        : new Extent(span, in.getLong(), in.getLong(), length);
  }

  /** Describes the intact blocks with which the bytes begin; null if there is none. */
  static @Nullable Extent verify(byte[] bytes, int end) {
    Extent all = null;
    while (true) {
      int at = all == null ? 0 : all.bytes();
      Extent next = header(bytes, at, end);
      if (next == null
          || next.bytes() > end - at
          || ByteBuffer.wrap(bytes).getInt(at + HEADER_BYTES - 2 * Integer.BYTES)
              != crc(bytes, at + HEADER_BYTES, at + next.bytes())
          || (all != null && !all.span().isContinuedBy(next.span()))) {
        return all;
      }
      all = all == null ? next : all.followedBy(next);
    }
  }

  /** Decodes verified blocks. */
  static Block decode(byte[] bytes, Extent extent) throws IOException {
    List<Event> events = new ArrayList<>();
    var _ =
        new BlockReader(bytes, Selection.EVERYTHING, Long.MIN_VALUE, events::add)
            .pass(extent.bytes());
    return new Block(extent.span(), events);
  }

  /** The bits that every selected event has. A scan skips most others without decoding them. */
  static long mask(Selection selection) {
    return bit(selection.node(), NODE_BITS) | bit(selection.service(), SERVICE_BITS);
  }

  private static long mask(Event event) {
    long mask = Summaries.isOfAnyNode(event) ? ANY_NAME : bit(event.node(), NODE_BITS);
    for (String each : event.services()) {
      mask |= bit(each, SERVICE_BITS);
    }
    return Summaries.isOfAnyService(event) ? mask | (ANY_NAME << SERVICE_BITS) : mask;
  }

  private static long bit(String name, int first) {
    return name.isEmpty()
        ? 0
        : 1L << (first + Math.floorMod(FoldedNames.fold(name).hashCode(), Integer.SIZE));
  }

  private static int crc(byte[] bytes, int from, int to) {
    CRC32 crc = new CRC32();
    crc.update(bytes, from, to - from);
    return (int) crc.getValue();
  }
}
