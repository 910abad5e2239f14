package io.discovery.catalog;

import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a {@link Command.Transaction}: a condition and a change.
 *
 * @param subject the entry that the operation concerns
 * @param change null: the operation only reads
 */
public record Operation(Subject subject, Expected expected, @Nullable Command change) {

  /** The entry that an operation concerns. */
  public sealed interface Subject {
    /** One key. */
    record Key(String key) implements Subject {
      @Override
      public String toString() {
        return "key \"" + key + "\"";
      }
    }

    /** All keys that begin with the prefix. */
    record Tree(String prefix) implements Subject {}

    /** A node. */
    record OfNode(String node) implements Subject {
      @Override
      public String toString() {
        return "node \"" + node + "\"";
      }
    }

    /** A service instance. */
    record OfService(String node, String id) implements Subject {
      @Override
      public String toString() {
        return "service \"" + id + "\" on node \"" + node + "\"";
      }
    }

    /** A check. */
    record OfCheck(String node, String id) implements Subject {
      @Override
      public String toString() {
        return "check \"" + id + "\" on node \"" + node + "\"";
      }
    }
  }

  /** The condition for the change. If one condition fails, the whole transaction has no effect. */
  public sealed interface Expected {
    /** No condition. */
    record Anything() implements Expected {}

    /** The entry exists. */
    record Presence() implements Expected {}

    /** No condition; a key that does not exist is read as one without value and indexes. */
    record PresenceOrEmpty() implements Expected {}

    /** The entry does not exist. */
    record Absence() implements Expected {}

    /**
     * The entry was last changed at this index.
     *
     * @param modifyIndex 0: the entry does not exist. A deletion of an absent entry always
     *     succeeds.
     */
    record Version(long modifyIndex) implements Expected {}

    /** This session holds the key; empty: no session does. */
    record Holder(String session) implements Expected {}
  }

  /** An entry that a transaction has read or written. */
  public sealed interface Found {
    /** The entry with its indexes. */
    Versioned<?> entry();

    /** A key; it has no value unless the operation was a read. */
    record Key(Versioned<KvEntry> entry) implements Found {}

    /** A node. */
    record OfNode(Versioned<Node> entry) implements Found {}

    /** A service on the node. */
    record OfService(String node, Versioned<Service> entry) implements Found {}

    /** A check on the node. */
    record OfCheck(String node, Versioned<Check> entry) implements Found {}
  }

  /**
   * The reason why a transaction had no effect.
   *
   * @param operation position of the failed operation, from 0 on
   */
  public record Fault(int operation, String why) {}
}
