package io.discovery.catalog.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.Command;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Parts;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.GossipKeysSet;
import io.discovery.catalog.wire.Note;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalLong;

/** Encodes commands as payloads of log entries ({@code Entry} of {@code catalog.proto}). */
public final class CommandCodec {
  private CommandCodec() {}

  /**
   * A command with the times that the leader stamped on it, ms since the epoch.
   *
   * @param wallTime 0 if the leader had a version up to 0.4.0
   */
  public record Stamped(long clusterTime, Command command, long wallTime, Origin origin) {
    public Stamped(long clusterTime, Command command) {
      this(clusterTime, command, 0, Origin.NONE);
    }
  }

  /** Encodes the payload of a log entry. */
  public static byte[] encode(long clusterTime, Command command) {
    return entry(command).setClusterTime(clusterTime).build().toByteArray();
  }

  /** Encodes a payload that the leader has yet to stamp. */
  public static byte[] encode(Command command, Origin origin) {
    return entry(command)
        .setClient(origin.client())
        .setAccessor(origin.accessor())
        .build()
        .toByteArray();
  }

  private static Entry.Builder entry(Command command) {
    Entry.Builder entry = Entry.newBuilder();
    switch (command) {
      case Command.Register c -> entry.setRegister(RegistryCodec.encode(c));
      case Command.DeregisterNode c ->
          entry.setDeregisterNode(
              io.discovery.catalog.wire.DeregisterNode.newBuilder().setNode(c.node()));
      case Command.DeregisterService c ->
          entry.setDeregisterService(
              io.discovery.catalog.wire.DeregisterService.newBuilder()
                  .setNode(c.node())
                  .setServiceId(c.serviceId()));
      case Command.DeregisterCheck c ->
          entry.setDeregisterCheck(
              io.discovery.catalog.wire.DeregisterCheck.newBuilder()
                  .setNode(c.node())
                  .setCheckId(c.checkId()));
      case Command.UpdateCoordinate c -> entry.setUpdateCoordinate(RegistryCodec.encode(c));
      case Command.KvPut c -> entry.setKvPut(KvCodec.encode(c));
      case Command.KvDelete c -> entry.setKvDelete(KvCodec.encode(c));
      case Command.KvDeleteTree c ->
          entry.setKvDeleteTree(
              io.discovery.catalog.wire.KvDeleteTree.newBuilder().setPrefix(c.prefix()));
      case Command.SessionCreate c ->
          entry.setSessionCreate(
              io.discovery.catalog.wire.SessionCreate.newBuilder()
                  .setSession(SessionCodec.encode(c.session())));
      case Command.SessionDestroy c ->
          entry.setSessionDestroy(
              io.discovery.catalog.wire.SessionDestroy.newBuilder().setSession(c.session()));
      case Command.SessionExpire c ->
          entry.setSessionExpire(
              io.discovery.catalog.wire.SessionExpire.newBuilder()
                  .setSession(c.session())
                  .setTermStart(c.termStart())
                  .setCreated(c.created()));
      case Command.KvAcquire c ->
          entry.setKvAcquire(KvCodec.lock(c.key(), c.value(), c.flags(), c.session()));
      case Command.KvRelease c ->
          entry.setKvRelease(KvCodec.lock(c.key(), c.value(), c.flags(), c.session()));
      case Command.AutopilotSet c -> entry.setAutopilotSet(AutopilotCodec.encode(c));
      case Command.OwnerSet c -> entry.setOwnerSet(OwnerCodec.encode(c));
      case Command.GossipKeysSet c -> entry.setGossipKeysSet(gossipKeys(c));
      case Command.Note c -> entry.setNote(note(c));
      case Command.Acl c -> entry.setAcl(AclCodec.encode(c));
      case Command.OfPart c -> c.encode(entry);
      case Command.Query c -> entry.setQuery(QueryCodec.encode(c));
      case Command.Expected c -> entry.setExpected(ExpectedCodec.encode(c));
      case Command.Transaction c -> entry.setTransaction(TransactionCodec.encode(c));
      case Command.RestoreBegin c -> entry.setRestoreBegin(RestoreCodec.encode(c));
      case Command.RestorePart c -> entry.setRestorePart(RestoreCodec.encode(c));
      case Command.RestoreEnd c -> entry.setRestoreEnd(RestoreCodec.encode(c));
    }
    return entry;
  }

  /**
   * Returns the same command with another stamp, which is appended: if a field occurs twice,
   * decoders use the last value (Protocol Buffers encoding, "Last One Wins").
   *
   * @param wallTime 0: none
   */
  public static byte[] stamp(byte[] encoded, long clusterTime, long wallTime) {
    int field = Entry.CLUSTER_TIME_FIELD_NUMBER;
    int wall = Entry.WALL_TIME_FIELD_NUMBER;
    int length =
        CodedOutputStream.computeUInt64Size(field, clusterTime)
            + (wallTime == 0 ? 0 : CodedOutputStream.computeUInt64Size(wall, wallTime));
    byte[] stamped = Arrays.copyOf(encoded, encoded.length + length);
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(stamped, encoded.length, length);
      out.writeUInt64(field, clusterTime);
      if (wallTime != 0) {
        out.writeUInt64(wall, wallTime);
      }
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return stamped;
  }

  /**
   * Decodes what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if this version does not support the command. The caller must
   *     stop: if it skipped the command, its catalog would differ from that of the other servers.
   */
  public static Stamped decode(byte[] payload, Parts parts) {
    Entry entry = parse(payload);
    return new Stamped(
        entry.getClusterTime(),
        command(entry, parts),
        entry.getWallTime(),
        new Origin(entry.getClient(), entry.getAccessor()));
  }

  /**
   * Decodes a command that another agent asks this server to append to the log. Every command that
   * this method returns can be applied by every server. A server that could not apply a command
   * would stop, and stop again after each start.
   *
   * @throws RefusedCommand if it is a transaction that no agent creates
   * @throws IllegalArgumentException if this version does not support the command
   */
  public static Command submitted(byte[] payload, Parts parts) {
    Entry entry = parse(payload);
    if (entry.hasTransaction()) {
      TransactionCodec.requireFlat(entry.getTransaction());
    }
    return command(entry, parts);
  }

  private static Entry parse(byte[] payload) {
    try {
      return Entry.parseFrom(payload);
    } catch (InvalidProtocolBufferException e) {
      throw noCommand(e);
    }
  }

  private static Command command(Entry entry, Parts parts) {
    return switch (entry.getCommandCase()) {
      case REGISTER -> RegistryCodec.decode(entry.getRegister());
      case DEREGISTER_NODE -> new Command.DeregisterNode(entry.getDeregisterNode().getNode());
      case DEREGISTER_SERVICE -> {
        var m = entry.getDeregisterService();
        yield new Command.DeregisterService(m.getNode(), m.getServiceId());
      }
      case DEREGISTER_CHECK -> {
        var m = entry.getDeregisterCheck();
        yield new Command.DeregisterCheck(m.getNode(), m.getCheckId());
      }
      case UPDATE_COORDINATE -> coordinate(entry.getUpdateCoordinate());
      case KV_PUT -> {
        var m = entry.getKvPut();
        yield new Command.KvPut(
            m.getKey(), m.getValue().toByteArray(), m.getFlags(), cas(m.hasCas(), m.getCas()));
      }
      case KV_DELETE -> {
        var m = entry.getKvDelete();
        yield new Command.KvDelete(m.getKey(), cas(m.hasCas(), m.getCas()));
      }
      case KV_DELETE_TREE -> new Command.KvDeleteTree(entry.getKvDeleteTree().getPrefix());
      case SESSION_CREATE ->
          new Command.SessionCreate(SessionCodec.decode(entry.getSessionCreate().getSession()));
      case SESSION_DESTROY -> new Command.SessionDestroy(entry.getSessionDestroy().getSession());
      case SESSION_EXPIRE -> {
        var m = entry.getSessionExpire();
        yield new Command.SessionExpire(m.getSession(), m.getCreated(), m.getTermStart());
      }
      case KV_ACQUIRE -> {
        var m = entry.getKvAcquire();
        yield new Command.KvAcquire(
            m.getKey(), m.getValue().toByteArray(), m.getFlags(), m.getSession());
      }
      case KV_RELEASE -> {
        var m = entry.getKvRelease();
        yield new Command.KvRelease(
            m.getKey(), m.getValue().toByteArray(), m.getFlags(), m.getSession());
      }
      case AUTOPILOT_SET -> autopilot(entry.getAutopilotSet());
      case OWNER_SET -> OwnerCodec.decode(entry.getOwnerSet());
      case GOSSIP_KEYS_SET -> gossipKeys(entry.getGossipKeysSet());
      case NOTE -> note(entry.getNote());
      case ACL -> AclCodec.decode(entry.getAcl());
      case QUERY -> QueryCodec.decode(entry.getQuery());
      case EXPECTED -> ExpectedCodec.decode(entry.getExpected());
      case TRANSACTION -> TransactionCodec.decode(entry.getTransaction());
      case RESTORE_BEGIN -> RestoreCodec.decode(entry.getRestoreBegin());
      case RESTORE_PART -> RestoreCodec.decode(entry.getRestorePart());
      case RESTORE_END -> RestoreCodec.decode(entry.getRestoreEnd());
      default -> ofPart(entry, parts);
    };
  }

  private static Command ofPart(Entry entry, Parts parts) {
    try {
      for (Parts.Slot<?> each : parts.all()) {
        Command command = each.part().decode(entry);
        if (command != null) {
          return command;
        }
      }
    } catch (InvalidProtocolBufferException e) {
      throw noCommand(e);
    }
    throw new IllegalArgumentException("the change was written by a newer version of discovery");
  }

  private static IllegalArgumentException noCommand(InvalidProtocolBufferException e) {
    return new IllegalArgumentException("log entry is not a command: " + e.getMessage(), e);
  }

  private static Command coordinate(io.discovery.catalog.wire.UpdateCoordinate m) {
    return new Command.UpdateCoordinate(m.getNode(), RegistryCodec.decode(m.getPlace()));
  }

  private static Command autopilot(io.discovery.catalog.wire.AutopilotSet m) {
    return new Command.AutopilotSet(
        AutopilotCodec.decode(m.getSettings()), cas(m.hasCas(), m.getCas()));
  }

  private static Note note(Command.Note c) {
    return Note.newBuilder()
        .setAction(c.action())
        .setNode(c.node())
        .setTermStart(c.termStart())
        .build();
  }

  private static Command note(Note m) {
    return new Command.Note(m.getAction(), m.getNode(), m.getTermStart());
  }

  private static OptionalLong cas(boolean present, long value) {
    return present ? OptionalLong.of(value) : OptionalLong.empty();
  }

  private static GossipKeysSet gossipKeys(Command.GossipKeysSet c) {
    return GossipKeysSet.newBuilder()
        .setExpectedVersion(c.expectedVersion())
        .setKeys(ByteString.copyFrom(c.keys().encode()))
        .build();
  }

  private static Command gossipKeys(GossipKeysSet m) {
    return new Command.GossipKeysSet(
        m.getExpectedVersion(), GossipKeys.decode(m.getKeys().toByteArray()));
  }
}
