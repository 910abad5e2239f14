package io.discovery.catalog.codec;

import io.discovery.catalog.wire.SnapshotRecord;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/** Concatenates streams. {@code flatMap} would create all records of a stream at the first one. */
final class RecordIterator implements Iterator<byte[]> {
  private final Iterator<Stream<SnapshotRecord>> parts;
  private Iterator<SnapshotRecord> part = Collections.emptyIterator();

  RecordIterator(List<Stream<SnapshotRecord>> parts) {
    this.parts = parts.iterator();
  }

  @Override
  public boolean hasNext() {
    while (!part.hasNext() && parts.hasNext()) {
      part = parts.next().iterator();
    }
    return part.hasNext();
  }

  @Override
  public byte[] next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return part.next().toByteArray();
  }
}
