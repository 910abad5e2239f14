package io.discovery.dns;

import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.Versioned;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * The data that an answer was read from. As long as it is unchanged, the same question has the same
 * answer, whatever else changes in the registry. So a change of one service leaves the encoded
 * answers of all others valid.
 */
@SuppressWarnings("ReferenceEquality") // catalog values are replaced, never changed
sealed interface AnswerDependencies {
  /** Whether the answer is still valid. */
  boolean holds(Registry now);

  /**
   * Whether the answer is about an entry of the catalog; clients can invent any number of other
   * names.
   */
  boolean known();

  /** Nothing: the answer does not depend on the catalog. */
  record None() implements AnswerDependencies {
    @Override
    public boolean holds(Registry now) {
      return true;
    }

    @Override
    public boolean known() {
      return false;
    }
  }

  /**
   * A service. Its entry is replaced by each change of an instance, of its node or of a check that
   * applies to it.
   */
  record OfService(String folded, @Nullable ServiceEntry seen) implements AnswerDependencies {
    @Override
    public boolean holds(Registry now) {
      return now.services().get(folded) == seen;
    }

    @Override
    public boolean known() {
      return seen != null;
    }
  }

  /** A node, without its services and checks. */
  record OfNode(String folded, Versioned<Node> seen) implements AnswerDependencies {
    @Override
    public boolean holds(Registry now) {
      NodeEntry entry = now.nodes().get(folded);
      return entry != null && entry.node() == seen;
    }

    @Override
    public boolean known() {
      return true;
    }
  }

  /** The owner of an address; a service counts only if no node has the address. */
  record OfAddress(
      String address, @Nullable Versioned<Node> node, @Nullable Versioned<Service> service)
      implements AnswerDependencies {
    @Override
    public boolean holds(Registry now) {
      return now.nodeAt(address) == node && (node != null || now.serviceAt(address) == service);
    }

    @Override
    public boolean known() {
      return node != null || service != null;
    }
  }

  /**
   * The names of all nodes, for a node that does not exist. A new permission can reveal it at the
   * same index.
   */
  record OfAllNodes(long index, String folded) implements AnswerDependencies {
    @Override
    public boolean holds(Registry now) {
      return now.nodesIndex() == index && !now.nodes().containsKey(folded);
    }

    @Override
    public boolean known() {
      return false;
    }
  }

  /** The whole registry. */
  record OfRegistry(WeakReference<Registry> seen) implements AnswerDependencies {
    OfRegistry(Registry seen) {
      this(new WeakReference<>(seen));
    }

    @Override
    public boolean holds(Registry now) {
      return seen.refersTo(now);
    }

    @Override
    public boolean known() {
      return true;
    }
  }
}
