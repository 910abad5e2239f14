package io.discovery.catalog;

import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state at one index. Immutable: any thread may read it without a lock.
 *
 * @param index last applied log index
 * @param clusterTime milliseconds since the epoch as stamped by leaders; never decreases
 * @param featureLevel the feature level that the cluster has agreed on; never decreases
 * @param termStart index of the first entry of the latest leader's term. What a leader decides from
 *     its own memory contains this index, and has no effect in another term.
 * @param registry nodes, services and checks; the same object until one of them changes
 * @param kv keys and values; the same object until one of them changes
 * @param sessions the same object until a session changes
 * @param lockDelays keys that cannot be locked yet
 * @param autopilot how the leader manages the servers; null: never set
 * @param gossipKeys secret; neither saved in backups nor changed by a restore
 * @param acl policies, roles and tokens; the same object until one of them changes
 * @param queries prepared queries; the same object until one of them changes
 * @param expected which instances should be registered; the same object until that changes
 * @param parts the states of features
 * @param owners of node names; neither saved in backups nor changed by a restore
 * @param restoring a restore in progress; readers do not see it
 */
public record Snapshot(
    long index,
    long clusterTime,
    int featureLevel,
    long termStart,
    Registry registry,
    KvStore kv,
    Sessions sessions,
    LockDelays lockDelays,
    @Nullable Versioned<AutopilotSettings> autopilot,
    GossipKeys gossipKeys,
    AclState acl,
    QueryState queries,
    ExpectedState expected,
    Parts parts,
    NodeOwners owners,
    @Nullable PendingRestore restoring) {
  /** The state before the first entry, without any part. */
  public static final Snapshot EMPTY =
      new Snapshot(
          0,
          0,
          0,
          0,
          Registry.EMPTY,
          KvStore.EMPTY,
          Sessions.EMPTY,
          LockDelays.EMPTY,
          null,
          GossipKeys.NONE,
          AclState.EMPTY,
          QueryState.EMPTY,
          ExpectedState.EMPTY,
          Parts.NONE,
          NodeOwners.EMPTY,
          null);

  /** Sets index and time, and removes the lock delays that have expired by then. */
  public Snapshot at(long newIndex, long newTime) {
    Copy next = new Copy(this);
    next.index = newIndex;
    next.clusterTime = newTime;
    next.lockDelays = lockDelays.at(newTime);
    return next.finish();
  }

  public Snapshot with(Registry another) {
    Copy next = new Copy(this);
    next.registry = another;
    return next.finish();
  }

  public Snapshot with(KvStore another) {
    return with(another, sessions, lockDelays);
  }

  public Snapshot with(KvStore another, Sessions others, LockDelays delays) {
    Copy next = new Copy(this);
    next.kv = another;
    next.sessions = others;
    next.lockDelays = delays;
    return next.finish();
  }

  public Snapshot with(@Nullable PendingRestore another) {
    Copy next = new Copy(this);
    next.restoring = another;
    return next.finish();
  }

  public Snapshot with(AutopilotSettings settings) {
    Copy next = new Copy(this);
    next.autopilot =
        new Versioned<>(settings, autopilot == null ? index : autopilot.createIndex(), index);
    return next.finish();
  }

  public Snapshot with(AclState another) {
    Copy next = new Copy(this);
    next.acl = another;
    return next.finish();
  }

  public Snapshot with(QueryState another) {
    Copy next = new Copy(this);
    next.queries = another;
    return next.finish();
  }

  public Snapshot with(ExpectedState another) {
    Copy next = new Copy(this);
    next.expected = another;
    return next.finish();
  }

  /** Replaces the state of a part, which the snapshot must have. */
  public Snapshot with(Part.State another) {
    return with(parts.with(another));
  }

  public Snapshot with(Parts others) {
    Copy next = new Copy(this);
    next.parts = others;
    return next.finish();
  }

  public Snapshot with(GossipKeys keys) {
    Copy next = new Copy(this);
    next.gossipKeys = keys;
    return next.finish();
  }

  /** Records the start of a leader's term. */
  public Snapshot withTermStart(long since) {
    Copy next = new Copy(this);
    next.termStart = since;
    return next.finish();
  }

  public Snapshot withFeatureLevel(int level) {
    Copy next = new Copy(this);
    next.featureLevel = level;
    return next.finish();
  }

  public Snapshot with(NodeOwners others) {
    Copy next = new Copy(this);
    next.owners = others;
    return next.finish();
  }

  /** The same state without a restore or another change in progress, as it is saved in backups. */
  public Snapshot withoutRestore() {
    return with((PendingRestore) null).with(parts.map(Parts.Slot::withoutPending));
  }

  /**
   * The index of a topic: that of the last change that a reader of the topic could have seen, at
   * least 1. It never decreases.
   */
  public long indexOf(Topic topic) {
    long changed =
        switch (topic) {
          case Topic.Everything _ -> index;
          case Topic.Nodes _ -> registry.nodesIndex();
          case Topic.Services _ -> registry.servicesIndex();
          case Topic.Checks _ -> registry.checksIndex();
          case Topic.OfNode t -> registry.indexOfNode(t.name());
          case Topic.OfService t -> registry.indexOfService(t.name());
          case Topic.OfBriefService t -> registry.indexOfService(t.name());
          case Topic.OfAddress _ -> registry.indexOfAddresses();
          case Topic.Key t -> kv.indexOf(t.key());
          case Topic.KeyPrefix t -> kv.indexOfPrefix(t.prefix());
          case Topic.AllSessions _, Topic.SessionsOf _ -> sessions.index();
          case Topic.OfSession t -> sessions.indexOf(t.id());
          case Topic.Remote t -> indexOf(t.topic());
          case Topic.Acls _ -> acl.index();
          case Topic.Queries _ -> queries.index();
          case Topic.OfQuery t -> QueryView.index(this, t);
          case Topic.OfPart t -> t.indexIn(this);
          case Topic.Expected _ -> expected.index();
          case Topic.Leader _ -> termStart;
        };
    return Math.max(1, changed);
  }

  /** A snapshot while some components are replaced. It never leaves the method that makes it. */
  private static final class Copy {
    long index;
    long clusterTime;
    int featureLevel;
    long termStart;
    Registry registry;
    KvStore kv;
    Sessions sessions;
    LockDelays lockDelays;
    @Nullable Versioned<AutopilotSettings> autopilot;
    GossipKeys gossipKeys;
    AclState acl;
    QueryState queries;
    ExpectedState expected;
    Parts parts;
    NodeOwners owners;
    @Nullable PendingRestore restoring;

    Copy(Snapshot of) {
      index = of.index;
      clusterTime = of.clusterTime;
      featureLevel = of.featureLevel;
      termStart = of.termStart;
      registry = of.registry;
      kv = of.kv;
      sessions = of.sessions;
      lockDelays = of.lockDelays;
      autopilot = of.autopilot;
      gossipKeys = of.gossipKeys;
      acl = of.acl;
      queries = of.queries;
      expected = of.expected;
      parts = of.parts;
      owners = of.owners;
      restoring = of.restoring;
    }

    Snapshot finish() {
      return new Snapshot(
          index,
          clusterTime,
          featureLevel,
          termStart,
          registry,
          kv,
          sessions,
          lockDelays,
          autopilot,
          gossipKeys,
          acl,
          queries,
          expected,
          parts,
          owners,
          restoring);
    }
  }
}
