package io.discovery.catalog.sessions;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All sessions. The sessions by node are derived from them.
 *
 * @param all by id
 * @param onNodes by folded name of the node; only nodes that have sessions
 * @param index last change of any session
 * @param floor last end of any session, which is the index of every absent session
 */
public record Sessions(
    PSortedMap<String, Versioned<Session>> all,
    PSortedMap<String, OnNode> onNodes,
    long index,
    long floor) {
  /** Most sessions at once; with all that belongs to them they take some tens of MiB. */
  public static final int MAX_SESSIONS = 65_536;

  public static final Sessions EMPTY = new Sessions(TreePMap.empty(), TreePMap.empty(), 0, 0);

  /**
   * The sessions of one node.
   *
   * @param ids ids of all its sessions
   * @param boundTo by id of a check: ids of the sessions that depend on it
   */
  public record OnNode(PSortedSet<String> ids, PSortedMap<String, PSortedSet<String>> boundTo) {
    static final OnNode EMPTY = new OnNode(TreePSet.empty(), TreePMap.empty());

    OnNode plus(Session session) {
      PSortedMap<String, PSortedSet<String>> bound = boundTo;
      for (String check : session.boundTo()) {
        bound = bound.plus(check, bound.getOrDefault(check, TreePSet.empty()).plus(session.id()));
      }
      return new OnNode(ids.plus(session.id()), bound);
    }

    OnNode minus(Session session) {
      PSortedMap<String, PSortedSet<String>> bound = boundTo;
      for (String check : session.boundTo()) {
        PSortedSet<String> left = bound.getOrDefault(check, TreePSet.empty()).minus(session.id());
        bound = left.isEmpty() ? bound.minus(check) : bound.plus(check, left);
      }
      return new OnNode(ids.minus(session.id()), bound);
    }
  }

  /** The session with this id. */
  public Optional<Versioned<Session>> get(String id) {
    return Optional.ofNullable(find(id));
  }

  public @Nullable Versioned<Session> find(String id) {
    return all.get(id);
  }

  /** The sessions on the node with this name, regardless of case, ordered by id. */
  public List<Versioned<Session>> onNode(String name) {
    List<Versioned<Session>> found = new ArrayList<>();
    for (String id : onNodes.getOrDefault(FoldedNames.fold(name), OnNode.EMPTY).ids()) {
      found.add(Invariant.present(all.get(id), "session of a node"));
    }
    return found;
  }

  public long indexOf(String id) {
    Versioned<Session> session = find(id);
    return session == null ? floor : session.modifyIndex();
  }

  /** Adds a session, whose index must be higher than all others. */
  public Sessions plus(Versioned<Session> session) {
    Session value = session.value();
    String node = FoldedNames.fold(value.node());
    return new Sessions(
        all.plus(value.id(), session),
        onNodes.plus(node, onNodes.getOrDefault(node, OnNode.EMPTY).plus(value)),
        Math.max(index, session.modifyIndex()),
        floor);
  }

  public Sessions minus(Session session, long at) {
    String node = FoldedNames.fold(session.node());
    OnNode left = onNodes.getOrDefault(node, OnNode.EMPTY).minus(session);
    return new Sessions(
        all.minus(session.id()),
        left.ids().isEmpty() ? onNodes.minus(node) : onNodes.plus(node, left),
        at,
        at);
  }

  /** Sets the indexes that a snapshot contains. */
  public Sessions withIndexes(long newIndex, long newFloor) {
    return new Sessions(all, onNodes, newIndex, newFloor);
  }
}
