package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Expected;
import io.discovery.catalog.Operation.Fault;
import io.discovery.catalog.Operation.Found;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.Parts;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.NodeRecord;
import io.discovery.catalog.wire.OnNode;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.catalog.wire.TransactionResult;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes transactions for the log, and their results for the agent that submitted them ({@code
 * catalog.proto}).
 */
public final class TransactionCodec {
  /**
   * Kinds of commands that an operation may contain: changes of keys, nodes, services and checks.
   */
  private static final Set<Entry.CommandCase> CHANGES =
      Collections.unmodifiableSet(
          EnumSet.of(
              Entry.CommandCase.REGISTER,
              Entry.CommandCase.DEREGISTER_NODE,
              Entry.CommandCase.DEREGISTER_SERVICE,
              Entry.CommandCase.DEREGISTER_CHECK,
              Entry.CommandCase.KV_PUT,
              Entry.CommandCase.KV_DELETE,
              Entry.CommandCase.KV_DELETE_TREE,
              Entry.CommandCase.KV_ACQUIRE,
              Entry.CommandCase.KV_RELEASE));

  private TransactionCodec() {}

  /**
   * Refuses a transaction that is too long, or that contains anything but single changes. It does
   * not decode nested transactions, because each level takes stack to decode and to apply.
   */
  static void requireFlat(io.discovery.catalog.wire.Transaction m) {
    if (m.getOperationsCount() > Command.Transaction.MAX_OPERATIONS) {
      throw new RefusedCommand(
          "transaction has %d operations, but at most %d are allowed; split it"
              .formatted(m.getOperationsCount(), Command.Transaction.MAX_OPERATIONS));
    }
    for (io.discovery.catalog.wire.Operation each : m.getOperationsList()) {
      if (each.hasChange() && !CHANGES.contains(change(each))) {
        throw new RefusedCommand(
            "transaction has an operation of kind %s; only changes of keys, nodes, services and checks are allowed"
                .formatted(change(each)));
      }
    }
  }

  private static Entry.CommandCase change(io.discovery.catalog.wire.Operation m) {
    try {
      return Entry.parseFrom(m.getChange()).getCommandCase();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("operation is not a command: " + e.getMessage(), e);
    }
  }

  static io.discovery.catalog.wire.Transaction encode(Command.Transaction transaction) {
    var m = io.discovery.catalog.wire.Transaction.newBuilder();
    transaction.operations().forEach(each -> m.addOperations(encode(each)));
    return m.build();
  }

  static Command.Transaction decode(io.discovery.catalog.wire.Transaction m) {
    return new Command.Transaction(
        m.getOperationsList().stream().map(TransactionCodec::decode).toList());
  }

  private static io.discovery.catalog.wire.Operation encode(Operation operation) {
    var m = io.discovery.catalog.wire.Operation.newBuilder();
    switch (operation.subject()) {
      case Subject.Key s -> m.setKey(s.key());
      case Subject.Tree s -> m.setPrefix(s.prefix());
      case Subject.OfNode s -> m.setNode(s.node());
      case Subject.OfService s -> m.setService(on(s.node(), s.id()));
      case Subject.OfCheck s -> m.setCheck(on(s.node(), s.id()));
    }
    switch (operation.expected()) {
      case Expected.Anything _ -> {}
      case Expected.Presence _ -> m.setPresence(true);
      case Expected.PresenceOrEmpty _ -> m.setPresenceOrEmpty(true);
      case Expected.Absence _ -> m.setPresence(false);
      case Expected.Version e -> m.setVersion(e.modifyIndex());
      case Expected.Holder e -> m.setHolder(e.session());
    }
    Command change = operation.change();
    if (change != null) {
      m.setChange(ByteString.copyFrom(CommandCodec.encode(0, change)));
    }
    return m.build();
  }

  private static OnNode on(String node, String id) {
    return OnNode.newBuilder().setNode(node).setId(id).build();
  }

  private static Operation decode(io.discovery.catalog.wire.Operation m) {
    Subject about =
        switch (m.getAboutCase()) {
          case KEY -> new Subject.Key(m.getKey());
          case PREFIX -> new Subject.Tree(m.getPrefix());
          case NODE -> new Subject.OfNode(m.getNode());
          case SERVICE -> new Subject.OfService(m.getService().getNode(), m.getService().getId());
          case CHECK -> new Subject.OfCheck(m.getCheck().getNode(), m.getCheck().getId());
          case ABOUT_NOT_SET ->
              throw new IllegalArgumentException(
                  "the transaction has an operation that only a newer version of discovery"
                      + " supports");
        };
    Expected expected =
        switch (m.getExpectedCase()) {
          case PRESENCE -> m.getPresence() ? new Expected.Presence() : new Expected.Absence();
          case PRESENCE_OR_EMPTY -> new Expected.PresenceOrEmpty();
          case VERSION -> new Expected.Version(m.getVersion());
          case HOLDER -> new Expected.Holder(m.getHolder());
          case EXPECTED_NOT_SET -> new Expected.Anything();
        };
    @Nullable Command change =
        m.hasChange()
            ? CommandCodec.decode(m.getChange().toByteArray(), Parts.NONE).command()
            : null;
    return new Operation(about, expected, change);
  }

  /** Encodes the details of a result; empty if it has none. */
  public static byte[] details(Command.Result result) {
    TransactionResult.Builder m = TransactionResult.newBuilder();
    switch (result) {
      case Command.Result.Done done -> done.found().forEach(each -> m.addFound(encode(each)));
      case Command.Result.Conflict conflict ->
          conflict.faults().forEach(each -> m.addFaults(encode(each)));
      case Command.Result.Refused _ -> {}
    }
    return m.build().toByteArray();
  }

  /** Decodes the details of a command that took effect. */
  public static Command.Result.Done done(byte[] details) throws InvalidProtocolBufferException {
    return new Command.Result.Done(
        TransactionResult.parseFrom(details).getFoundList().stream()
            .map(TransactionCodec::decode)
            .toList());
  }

  /** Decodes the details of a command that failed because of a conflict. */
  public static Command.Result.Conflict conflict(byte[] details)
      throws InvalidProtocolBufferException {
    return new Command.Result.Conflict(
        TransactionResult.parseFrom(details).getFaultsList().stream()
            .map(each -> new Fault(each.getOperation(), each.getWhy()))
            .toList());
  }

  private static io.discovery.catalog.wire.Fault.Builder encode(Fault fault) {
    return io.discovery.catalog.wire.Fault.newBuilder()
        .setOperation(fault.operation())
        .setWhy(fault.why());
  }

  private static SnapshotRecord encode(Found found) {
    return switch (found) {
      case Found.Key f -> KvCodec.keyRecord(f.entry());
      case Found.OfNode f -> {
        var node = NodeRecord.newBuilder().setNode(RegistryCodec.encode(f.entry().value()));
        yield versioned(f.entry()).setNode(node).build();
      }
      case Found.OfService f -> RegistryCodec.serviceRecord(f.node(), f.entry());
      case Found.OfCheck f -> RegistryCodec.checkRecord(f.node(), f.entry());
    };
  }

  private static Found decode(SnapshotRecord m) {
    return switch (m.getContentCase()) {
      case KV -> new Found.Key(versioned(m, KvCodec.decode(m.getKv())));
      case NODE -> new Found.OfNode(versioned(m, RegistryCodec.decode(m.getNode().getNode())));
      case SERVICE ->
          new Found.OfService(
              m.getService().getNode(),
              versioned(m, RegistryCodec.decode(m.getService().getService())));
      case CHECK ->
          new Found.OfCheck(
              m.getCheck().getNode(), versioned(m, RegistryCodec.decode(m.getCheck().getCheck())));
      default ->
          throw new IllegalArgumentException(
              "cannot read the result of the transaction, because it comes from a newer version of"
                  + " discovery");
    };
  }
}
