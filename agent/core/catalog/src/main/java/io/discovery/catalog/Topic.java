package io.discovery.catalog;

import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;

/**
 * Something that a blocking query can wait for. Names of nodes and services are compared without
 * regard to case; the records fold them, so that equal topics are equal records.
 */
public sealed interface Topic {
  /** A topic that an agent without a log can follow, see {@link TopicView}. */
  sealed interface Subscribable extends Topic {}

  /** The whole state with all other topics. It changes when a restore replaces the state. */
  record Everything() implements Topic {}

  /** The list of nodes. */
  record Nodes() implements Subscribable {}

  /** The list of services with their tags. */
  record Services() implements Subscribable {}

  /** All checks. */
  record Checks() implements Topic {}

  /** One node, its services and its checks. */
  record OfNode(String name) implements Subscribable {
    public OfNode {
      name = FoldedNames.fold(name);
    }
  }

  /** One service: its instances, their nodes and all checks that apply to them. */
  record OfService(String name) implements Subscribable {
    public OfService {
      name = FoldedNames.fold(name);
    }
  }

  /** A service without the outputs and notes of its checks, for DNS if the whole is too large. */
  record OfBriefService(String name) implements Subscribable {
    public OfBriefService {
      name = FoldedNames.fold(name);
    }
  }

  /** The owner of an IP address. */
  record OfAddress(String address) implements Subscribable {
    public OfAddress {
      address = Addresses.fold(address);
    }
  }

  /** All prepared queries. */
  record Queries() implements Topic {}

  /**
   * The prepared query that a DNS name resolves to, see {@link QueryView}.
   *
   * @param name the labels before {@code .query}
   */
  record OfQuery(String name) implements Subscribable {
    public OfQuery {
      name = FoldedNames.fold(name);
    }
  }

  /** A topic of another datacenter. It is read from a snapshot of that datacenter. */
  record Remote(String datacenter, Subscribable topic) implements Topic {
    public Remote {
      datacenter = FoldedNames.fold(datacenter);
    }
  }

  /** One key. */
  record Key(String key) implements Topic {}

  /** All keys that begin with the prefix. */
  record KeyPrefix(String prefix) implements Topic {}

  /** The list of sessions. */
  record AllSessions() implements Topic {}

  /** The sessions of one node. */
  record SessionsOf(String node) implements Topic {
    public SessionsOf {
      node = FoldedNames.fold(node);
    }
  }

  /** One session. */
  record OfSession(String id) implements Topic {}

  /** Something in the state of a {@link Part}. Equal topics are equal objects. */
  non-sealed interface OfPart extends Topic {
    /** See {@link Snapshot#indexOf}. */
    long indexIn(Snapshot snapshot);
  }

  /** The absent instances, and those that are no longer expected. */
  record Expected() implements Topic {}

  /** All policies, roles and tokens. */
  record Acls() implements Topic {}

  /** The leader. The topic changes when the first entry of a leader's term is applied. */
  record Leader() implements Topic {}
}
