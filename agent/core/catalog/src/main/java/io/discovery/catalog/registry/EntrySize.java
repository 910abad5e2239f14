package io.discovery.catalog.registry;

import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Approximate memory of one entry of the state, bytes. */
public final class EntrySize {
  /**
   * Approximate cost of an entry with its version, the string of its key and its tree nodes, bytes.
   */
  public static final int ENTRY_BYTES = 256;

  /** Cost of a text's object, bytes. Its characters take one byte each if they are Latin. */
  private static final int TEXT_BYTES = 48;

  /** Characters of addresses that {@link #ENTRY_BYTES} covers: more than real entries have. */
  private static final int USUAL_ADDRESSES = 1024;

  private EntrySize() {}

  /** The size of an entry; 0 if it is null. */
  public static long bytes(@Nullable Versioned<?> entry) {
    return entry == null ? 0 : ENTRY_BYTES + content(entry.value());
  }

  /** The part of the size that depends on the value. */
  public static long content(Object value) {
    return switch (value) {
      case KvEntry e -> text(e.key()) + e.value().length;
      case Node n ->
          text(n.name())
              + texts(n.meta())
              + texts(n.taggedAddresses())
              + excess(n.address().length());
      case Service s ->
          text(s.id()) + text(s.name()) + texts(s.tags()) + texts(s.meta()) + excess(addresses(s));
      case Check c ->
          text(c.id())
              + text(c.name())
              + text(c.notes())
              + text(c.output())
              + text(c.type())
              + copies(c.serviceTags())
              + c.externalDefinition().length();
      case Session s -> text(s.id()) + text(s.name()) + texts(s.boundTo());
      default -> throw new IllegalArgumentException("not in the catalog: " + value.getClass());
    };
  }

  /** What the tags of an instance add to each of its checks in a snapshot or an answer. */
  public static long copies(List<String> tags) {
    long size = 0;
    for (String each : tags) {
      size += Integer.BYTES + each.length();
    }
    return size;
  }

  private static long addresses(Service of) {
    long length = of.address().length();
    for (Map.Entry<String, ServiceAddress> each : of.taggedAddresses().entrySet()) {
      length += text(each.getKey()) + each.getValue().address().length();
    }
    return length;
  }

  private static long excess(long addresses) {
    return Math.max(0, addresses - USUAL_ADDRESSES);
  }

  private static long text(String text) {
    return (long) TEXT_BYTES + text.length();
  }

  private static long texts(Collection<String> all) {
    long size = 0;
    for (String each : all) {
      size += text(each);
    }
    return size;
  }

  private static long texts(Map<String, String> all) {
    return texts(all.keySet()) + texts(all.values());
  }
}
