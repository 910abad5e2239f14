package io.discovery.timeline.store;

import io.discovery.os.PrivateFile;
import io.discovery.timeline.core.Block;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the timeline. A file only grows; other changes create a new one. So readers need
 * no lock. One thread at a time may write. All methods but {@link #all} block.
 */
final class SegmentFiles {
  private static final System.Logger LOG = System.getLogger("io.discovery.timeline");
  private static final String SUFFIX = ".events";
  private static final Pattern NAME = Pattern.compile("[1-9]\\d{0,17}\\" + SUFFIX);

  private final Path directory;
  private final Set<Long> damaged = ConcurrentHashMap.newKeySet();
  private volatile List<Segment> all = List.of();
  private volatile int unreadable;
  private long lastNumber;

  SegmentFiles(Path directory) {
    this.directory = directory;
  }

  /** In order, without overlaps. */
  List<Segment> all() {
    return all;
  }

  /** Whether files could not be opened at the start, or wait for their {@link #repair}. */
  boolean hasBadFiles() {
    return unreadable > 0 || !damaged.isEmpty();
  }

  /** Finds the files, and removes what a crash has left. */
  void load() throws IOException {
    PrivateFile.createDirectories(directory);
    List<Long> numbers = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path each : files) {
        String name = each.getFileName().toString();
        if (name.endsWith(SUFFIX + ".new")) {
          Files.delete(each);
        } else if (NAME.matcher(name).matches()) {
          numbers.add(Long.parseLong(name.substring(0, name.indexOf('.'))));
        }
      }
    }
    // A replacement is newer than the files that it has replaced.
    numbers.sort(Comparator.reverseOrder());
    lastNumber = numbers.isEmpty() ? 0 : numbers.getFirst();
    List<Segment> found = new ArrayList<>();
    NavigableSet<Span> spans = new TreeSet<>(SegmentFiles::compare);
    int failed = 0;
    for (long number : numbers) {
      try {
        Segment next = describe(number);
        if (next == null || overlaps(spans, next.span())) {
          Files.delete(path(number));
        } else {
          found.add(next);
          spans.add(next.span());
        }
      } catch (IOException e) {
        if (failed++ == 0) {
          LOG.log(
              System.Logger.Level.WARNING,
              "cannot use "
                  + path(number)
                  + " ("
                  + e
                  + "); correct its owner or delete it, and restart the server");
        }
      }
    }
    unreadable = failed;
    all = Segment.inOrder(found);
  }

  private static int compare(Span one, Span other) {
    int order = one.cluster().compareTo(other.cluster());
    order = order == 0 ? one.from().compareTo(other.from()) : order;
    return order == 0 ? one.to().compareTo(other.to()) : order;
  }

  private static boolean overlaps(NavigableSet<Span> disjoint, Span span) {
    Span before = disjoint.floor(span);
    Span after = disjoint.higher(span);
    return (before != null && before.overlaps(span)) || (after != null && after.overlaps(span));
  }

  private @Nullable Segment describe(long number) throws IOException {
    long size = Files.size(path(number));
    byte[] bytes = new byte[BlockFormat.HEADER_BYTES];
    BlockFormat.Extent first = BlockFormat.header(bytes, 0, fill(number, bytes, bytes.length));
    if (first != null && first.bytes() == size) {
      return new Segment(number, first, /* compact= */ true);
    }
    bytes = new byte[(int) Math.min(size, BlockFormat.MAX_BYTES)];
    BlockFormat.Extent intact = BlockFormat.verify(bytes, fill(number, bytes, bytes.length));
    if (intact == null) {
      logDamage(number);
      return null;
    }
    if (intact.bytes() != size) {
      damaged.add(number);
    }
    return new Segment(number, intact, /* compact= */ false);
  }

  /** Reads all events of a segment; null if it is damaged or gone. */
  @Nullable Block read(Segment segment) throws IOException {
    byte[] bytes = new byte[segment.bytes()];
    BlockFormat.Extent intact = readInto(bytes, segment);
    return intact == null ? null : BlockFormat.decode(bytes, intact);
  }

  /** Reads and verifies its bytes; null if it is damaged or gone. */
  BlockFormat.@Nullable Extent readInto(byte[] buffer, Segment segment) throws IOException {
    BlockFormat.Extent intact =
        BlockFormat.verify(buffer, fill(segment.number(), buffer, segment.bytes()));
    if (intact == null || intact.bytes() != segment.bytes()) {
      damaged.add(segment.number());
      return null;
    }
    return intact;
  }

  private int fill(long number, byte[] buffer, int length) throws IOException {
    try (InputStream in = Files.newInputStream(path(number))) {
      try {
        return in.readNBytes(buffer, 0, length);
      } catch (IOException e) {
        // A bad sector is damage. A failure to open the file may pass, so it is thrown.
        return 0;
      }
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  /** Has the next {@link #repair} examine a file. Any thread. */
  void suspect(Segment segment) {
    damaged.add(segment.number());
  }

  /** Reduces damaged files to their intact beginning. */
  void repair() throws IOException {
    for (long number : List.copyOf(damaged)) {
      for (Segment each : all) {
        if (each.number() == number) {
          byte[] bytes = new byte[each.bytes()];
          BlockFormat.Extent intact = BlockFormat.verify(bytes, fill(number, bytes, bytes.length));
          if (intact == null) {
            delete(each);
          } else {
            replace(List.of(each), BlockFormat.encode(BlockFormat.decode(bytes, intact)));
          }
          logDamage(number);
        }
      }
      damaged.remove(number);
    }
  }

  private void logDamage(long number) {
    LOG.log(
        System.Logger.Level.WARNING,
        path(number)
            + " was damaged or incomplete; missing events are copied from another server, or shown"
            + " as a gap. If this repeats, check the disk");
  }

  /** Adds the block that continues a segment to its file, unless that is not as it was left. */
  void append(Segment segment, byte[] block) throws IOException {
    Path file = path(segment.number());
    if (file.toFile().length() != segment.bytes() || !Files.isWritable(file)) {
      damaged.add(segment.number());
      replace(List.of(), block);
      return;
    }
    Segment longer =
        new Segment(
            segment.number(), segment.extent().followedBy(extent(block)), /* compact= */ false);
    PrivateFile.append(file, block);
    List<Segment> next = new ArrayList<>(all.size());
    for (Segment each : all) {
      next.add(each.number() == segment.number() ? longer : each);
    }
    all = List.copyOf(next);
  }

  /** Creates a file, in place of the segments that its block covers. */
  void replace(List<Segment> old, byte[] block) throws IOException {
    // After a failure the number is used again, which removes the temporary file.
    Segment created = new Segment(lastNumber + 1, extent(block), /* compact= */ true);
    PrivateFile.createDirectories(directory);
    PrivateFile.replace(path(created.number()), block);
    lastNumber++;
    List<Segment> next = new ArrayList<>(all);
    next.removeAll(old);
    next.add(created);
    all = Segment.inOrder(next);
    for (Segment each : old) {
      Files.deleteIfExists(path(each.number()));
    }
  }

  void delete(Segment segment) throws IOException {
    Files.deleteIfExists(path(segment.number()));
    all = all.stream().filter(each -> each.number() != segment.number()).toList();
  }

  private static BlockFormat.Extent extent(byte[] block) throws IOException {
    BlockFormat.Extent extent = BlockFormat.header(block, 0, block.length);
    if (extent == null) {
      throw new IOException("the events of one log entry exceed the size of a file");
    }
    return extent;
  }

  private Path path(long number) {
    return directory.resolve(number + SUFFIX);
  }
}
