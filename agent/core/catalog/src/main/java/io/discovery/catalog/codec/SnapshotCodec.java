package io.discovery.catalog.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.Parts;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a snapshot to and from a sequence of records ({@code SnapshotRecord} of {@code
 * catalog.proto}). Framing, checksums and files are up to the caller.
 */
public final class SnapshotCodec {
  private SnapshotCodec() {}

  /** The records of a snapshot, each created when it is requested. */
  public static Iterator<byte[]> records(Snapshot snapshot) {
    List<Stream<SnapshotRecord>> all = new ArrayList<>();
    all.add(Stream.of(header(snapshot)));
    all.addAll(RegistryCodec.records(snapshot.registry()));
    all.add(KvCodec.records(snapshot.kv()));
    all.add(SessionCodec.records(snapshot.sessions()));
    all.add(SessionCodec.records(snapshot.lockDelays()));
    all.add(AclCodec.records(snapshot.acl()));
    SortedMap<Integer, List<Stream<SnapshotRecord>>> byPosition = new TreeMap<>();
    byPosition.put(
        SnapshotRecord.QUERY_FIELD_NUMBER, List.of(QueryCodec.records(snapshot.queries())));
    byPosition.put(
        SnapshotRecord.EXPECTED_FIELD_NUMBER, ExpectedCodec.records(snapshot.expected()));
    for (Parts.Slot<?> each : snapshot.parts().all()) {
      byPosition.put(each.part().position(), each.records().toList());
    }
    byPosition.values().forEach(all::addAll);
    all.add(OwnerCodec.records(snapshot.owners()));
    all.add(RestoreCodec.records(snapshot));
    return new RecordIterator(all);
  }

  private static SnapshotRecord header(Snapshot s) {
    return SnapshotRecord.newBuilder().setHeader(header(s, afterHeader(s))).build();
  }

  private static SnapshotHeader header(Snapshot s, long records) {
    Registry r = s.registry();
    SnapshotHeader.Builder header = SnapshotHeader.newBuilder();
    Versioned<AutopilotSettings> autopilot = s.autopilot();
    if (autopilot != null) {
      header
          .setAutopilot(AutopilotCodec.encode(autopilot.value()))
          .setAutopilotCreated(autopilot.createIndex())
          .setAutopilotModified(autopilot.modifyIndex());
    }
    s.parts().all().forEach(each -> each.writeHeader(header));
    return header
        .setIndex(s.index())
        .setClusterTime(s.clusterTime())
        .setFeatureLevel(s.featureLevel())
        .setRecords(records)
        .setNodesIndex(r.nodesIndex())
        .setServicesIndex(r.servicesIndex())
        .setChecksIndex(r.checksIndex())
        .setNodeFloor(r.nodeFloor())
        .setServiceFloor(r.serviceFloor())
        .setKvFloor(s.kv().deletionFloor())
        .setSessionsIndex(s.sessions().index())
        .setSessionFloor(s.sessions().floor())
        .setTermStart(s.termStart())
        .setAclIndex(s.acl().index())
        .setAclBootstrapIndex(s.acl().bootstrapIndex())
        .setQueriesIndex(s.queries().index())
        .setExpectedIndex(s.expected().index())
        .setGossipKeys(
            s.gossipKeys().version() == 0
                ? ByteString.EMPTY
                : ByteString.copyFrom(s.gossipKeys().encode()))
        .build();
  }

  /** Number of records after the header. */
  public static long afterHeader(Snapshot s) {
    long records = RegistryCodec.recordCount(s.registry()) + s.kv().entries().size();
    records += (long) s.sessions().all().size() + s.lockDelays().until().size();
    records += AclCodec.recordCount(s.acl()) + s.queries().byId().size();
    records += ExpectedCodec.recordCount(s.expected()) + s.owners().certnames().size();
    records += s.parts().all().stream().mapToLong(Parts.Slot::recordCount).sum();
    PendingRestore restoring = s.restoring();
    // A restore in progress has a record of its own, and its state has a header.
    return restoring == null ? records : records + 2 + afterHeader(restoring.partial());
  }

  public static SnapshotRecord.Builder versioned(Versioned<?> value) {
    return SnapshotRecord.newBuilder()
        .setCreateIndex(value.createIndex())
        .setModifyIndex(value.modifyIndex());
  }

  public static <T> Versioned<T> versioned(SnapshotRecord record, T value) {
    return new Versioned<>(value, record.getCreateIndex(), record.getModifyIndex());
  }

  /** Decodes a snapshot from its records, in their order. Used by one thread. */
  public static final class Reader {
    private @Nullable SnapshotHeader header;
    private long seen;
    private RegistryCodec.Reader registry = new RegistryCodec.Reader(Registry.EMPTY);
    private KvStore keys = KvStore.EMPTY;
    private Sessions sessions = Sessions.EMPTY;
    private LockDelays delays = LockDelays.EMPTY;
    private AclState acl = AclState.EMPTY;
    private QueryState queries = QueryState.EMPTY;
    private ExpectedState expected = ExpectedState.EMPTY;
    private NodeOwners owners = NodeOwners.EMPTY;
    private KvStore present = KvStore.EMPTY;
    private final List<Parts.Slot<?>> parts;
    private final boolean mayRestore;
    private RestoreCodec.@Nullable Decoder restoring;

    /** Decodes a snapshot, which may contain a restore in progress. */
    public Reader(Parts parts) {
      this(parts.map(Parts.Slot::emptied), true);
    }

    private Reader(Parts parts, boolean mayRestore) {
      this.parts = new ArrayList<>(parts.all());
      this.mayRestore = mayRestore;
    }

    /** Decodes a state that is being restored, which cannot contain a restore itself. */
    static Reader ofRestoredState(Parts parts) {
      return new Reader(parts.map(Parts.Slot::emptied), false);
    }

    /** Continues a restore from what was decoded so far. */
    Reader(PendingRestore stopped, KvStore present) {
      this(stopped.partial().parts(), false);
      this.present = present;
      if (stopped.hasHeader()) {
        header = header(stopped.partial(), stopped.announced());
      }
      seen = stopped.records();
      registry = new RegistryCodec.Reader(stopped.partial().registry());
      keys = stopped.partial().kv();
      sessions = stopped.partial().sessions();
      delays = stopped.partial().lockDelays();
      acl = stopped.partial().acl();
      queries = stopped.partial().queries();
      expected = stopped.partial().expected();
      owners = stopped.partial().owners();
    }

    /**
     * Decodes the next record.
     *
     * @throws IllegalArgumentException if this version does not support the record, or it is out of
     *     place
     */
    public void accept(byte[] bytes) {
      SnapshotRecord record = parse(bytes);
      if ((header == null) != (record.getContentCase() == SnapshotRecord.ContentCase.HEADER)) {
        throw new IllegalArgumentException(
            "a snapshot must have exactly one header, at its beginning");
      }
      switch (record.getContentCase()) {
        case HEADER -> {
          header = record.getHeader();
          acl = AclCodec.begin(header);
        }
        case ACL -> acl = AclCodec.plus(acl, record);
        case QUERY -> queries = QueryCodec.plus(queries, record);
        case EXPECTED -> expected = ExpectedCodec.plus(expected, record.getExpected());
        case OWNER -> owners = OwnerCodec.plus(owners, record.getOwner());
        case NODE -> registry.node(record);
        case SERVICE -> registry.service(record);
        case CHECK -> registry.check(record);
        case KV -> key(record);
        case SESSION -> session(versioned(record, SessionCodec.decode(record.getSession())));
        case LOCK_DELAY ->
            delays = delays.plus(record.getLockDelay().getKey(), record.getLockDelay().getUntil());
        case SERVICE_INDEX -> registry.serviceIndex(record.getServiceIndex());
        case RESTORING -> {
          if (!mayRestore || restoring != null) {
            throw new IllegalArgumentException("snapshot contains an unexpected restore");
          }
          restoring = new RestoreCodec.Decoder(record.getRestoring(), new Parts(parts));
        }
        case RESTORING_RECORD -> {
          if (restoring == null) {
            throw new IllegalArgumentException("snapshot contains an unexpected restore");
          }
          restoring.accept(record.getRestoringRecord());
        }
        default -> addToPart(record);
      }
      seen += record.hasHeader() ? 0 : 1;
    }

    private void addToPart(SnapshotRecord record) {
      for (int i = 0; i < parts.size(); i++) {
        if (parts.get(i).part().content() == record.getContentCase()) {
          try {
            parts.set(i, parts.get(i).plus(record, keys));
            return;
          } catch (InvalidProtocolBufferException e) {
            throw damaged(e);
          }
        }
      }
      throw new IllegalArgumentException(
          "the snapshot contains data from a newer version of discovery");
    }

    private static IllegalArgumentException damaged(InvalidProtocolBufferException e) {
      return new IllegalArgumentException("snapshot record is damaged: " + e.getMessage(), e);
    }

    private static SnapshotRecord parse(byte[] bytes) {
      try {
        return SnapshotRecord.parseFrom(bytes);
      } catch (InvalidProtocolBufferException e) {
        throw damaged(e);
      }
    }

    /** Replaces a decoded record. Returns false if other records may depend on the difference. */
    boolean replace(byte[] decoded, byte[] bytes) {
      SnapshotRecord old = parse(decoded);
      SnapshotRecord next = parse(bytes);
      if (old.hasHeader() && next.hasHeader()) {
        header = next.getHeader();
        return AclCodec.begin(old.getHeader()).equals(AclCodec.begin(header));
      }
      return registry.replace(old, next);
    }

    private void key(SnapshotRecord record) {
      keys = keys.plus(versioned(record, present.shared(KvCodec.decode(record.getKv()))));
    }

    private void session(Versioned<Session> session) {
      if (sessions.find(session.value().id()) != null) {
        throw new IllegalArgumentException("snapshot has a session twice");
      }
      sessions = sessions.plus(session);
    }

    /**
     * Returns the snapshot.
     *
     * @throws IllegalArgumentException if records are missing
     */
    public Snapshot finish() {
      if (seen != announced()) {
        throw new IllegalArgumentException(
            "snapshot is incomplete: "
                + seen
                + " of "
                + (header == null ? "?" : header.getRecords())
                + " records");
      }
      return partial();
    }

    /** Number of records decoded after the header. */
    public long seen() {
      return seen;
    }

    /** Number of records according to the header; -1 before it. */
    public long announced() {
      return header == null ? -1 : header.getRecords();
    }

    /** The state decoded so far, which may be incomplete. */
    public Snapshot partial() {
      SnapshotHeader h = header == null ? SnapshotHeader.getDefaultInstance() : header;
      return new Snapshot(
          h.getIndex(),
          h.getClusterTime(),
          h.getFeatureLevel(),
          h.getTermStart(),
          registry.finish(h),
          keys.withDeletionFloor(h.getKvFloor()),
          sessions.withIndexes(h.getSessionsIndex(), h.getSessionFloor()),
          delays,
          AutopilotCodec.decode(h),
          h.getGossipKeys().isEmpty()
              ? GossipKeys.NONE
              : GossipKeys.decode(h.getGossipKeys().toByteArray()),
          acl,
          queries.at(h.getQueriesIndex()),
          expected.at(h.getExpectedIndex()),
          new Parts(parts).map(each -> each.readHeader(h)),
          owners,
          restoring == null ? null : restoring.finish());
    }
  }
}
