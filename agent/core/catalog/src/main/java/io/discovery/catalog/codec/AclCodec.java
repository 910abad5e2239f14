package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclModelCodec;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclStateBuilder;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.AclWire;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.stream.Stream;

/** Encodes ACL commands for the log, and the ACL state for snapshots. */
public final class AclCodec {
  private AclCodec() {}

  public static AclWire.Change.Builder encode(Command.Acl command) {
    var m = AclWire.Change.newBuilder();
    return switch (command) {
      case Command.AclBootstrap c when c.configured() ->
          m.setInitialManagement(AclModelCodec.encode(c.token()));
      case Command.AclBootstrap c -> m.setBootstrap(AclModelCodec.encode(c.token()));
      case Command.TokenCreate c -> m.setCreateToken(AclModelCodec.encode(c.token()));
      case Command.TokenUpdate c ->
          m.setUpdateToken(
              AclWire.Token.newBuilder()
                  .setAccessorId(c.accessorId())
                  .setDescription(c.description())
                  .setGrants(AclModelCodec.encode(c.grants())));
      case Command.TokenDelete c -> m.setDeleteToken(c.accessorId());
      case Command.PolicySet c when c.create() ->
          m.setCreatePolicy(AclModelCodec.encode(c.policy()));
      case Command.PolicySet c -> m.setUpdatePolicy(AclModelCodec.encode(c.policy()));
      case Command.PolicyDelete c -> m.setDeletePolicy(c.id());
      case Command.RoleSet c when c.create() -> m.setCreateRole(AclModelCodec.encode(c.role()));
      case Command.RoleSet c -> m.setUpdateRole(AclModelCodec.encode(c.role()));
      case Command.RoleDelete c -> m.setDeleteRole(c.id());
      case Command.DeclarePolicies c ->
          m.setDeclare(
              AclModelCodec.encode(c.server(), c.policies()).toBuilder()
                  .addAllBrokenFiles(c.brokenFiles()));
    };
  }

  public static Command.Acl decode(AclWire.Change m) {
    return switch (m.getKindCase()) {
      case BOOTSTRAP -> new Command.AclBootstrap(AclModelCodec.decode(m.getBootstrap()), false);
      case INITIAL_MANAGEMENT ->
          new Command.AclBootstrap(AclModelCodec.decode(m.getInitialManagement()), true);
      case CREATE_TOKEN -> new Command.TokenCreate(AclModelCodec.decode(m.getCreateToken()));
      case UPDATE_TOKEN -> {
        AclToken token = AclModelCodec.decode(m.getUpdateToken());
        yield new Command.TokenUpdate(token.accessorId(), token.description(), token.grants());
      }
      case DELETE_TOKEN -> new Command.TokenDelete(m.getDeleteToken());
      case CREATE_POLICY -> new Command.PolicySet(AclModelCodec.decode(m.getCreatePolicy()), true);
      case UPDATE_POLICY -> new Command.PolicySet(AclModelCodec.decode(m.getUpdatePolicy()), false);
      case DELETE_POLICY -> new Command.PolicyDelete(m.getDeletePolicy());
      case CREATE_ROLE -> new Command.RoleSet(AclModelCodec.decode(m.getCreateRole()), true);
      case UPDATE_ROLE -> new Command.RoleSet(AclModelCodec.decode(m.getUpdateRole()), false);
      case DELETE_ROLE -> new Command.RoleDelete(m.getDeleteRole());
      case DECLARE ->
          new Command.DeclarePolicies(
              m.getDeclare().getServer(),
              AclModelCodec.decode(m.getDeclare()),
              m.getDeclare().getBrokenFilesList());
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the ACL change was written by a newer version of discovery");
    };
  }

  /**
   * The records of the state. One that never changed has none, so servers below feature level 5 can
   * read the snapshot.
   */
  public static Stream<SnapshotRecord> records(AclState state) {
    if (state.index() == 0) {
      return Stream.empty();
    }
    var policies =
        state.policies().values().stream()
            .map(each -> record(each, entry().setPolicy(AclModelCodec.encode(each.value()))));
    var roles =
        state.roles().values().stream()
            .map(each -> record(each, entry().setRole(AclModelCodec.encode(each.value()))));
    var tokens =
        state.tokens().values().stream()
            .map(each -> record(each, entry().setToken(AclModelCodec.encode(each.value()))));
    var declarations =
        state.declarations().entrySet().stream()
            .map(each ->
                record(
                    each.getValue(),
                    entry()
                        .setDeclaration(
                            AclModelCodec.encode(each.getKey(), each.getValue().value()))));
    return Stream.concat(Stream.concat(policies, roles), Stream.concat(tokens, declarations));
  }

  public static long recordCount(AclState state) {
    return state.index() == 0
        ? 0
        : (long) state.policies().size()
            + state.roles().size()
            + state.tokens().size()
            + state.declarations().size();
  }

  private static AclWire.Stored.Builder entry() {
    return AclWire.Stored.newBuilder();
  }

  private static SnapshotRecord record(Versioned<?> version, AclWire.Stored.Builder entry) {
    return versioned(version).setAcl(entry).build();
  }

  /** The state before the first record of a snapshot. */
  public static AclState begin(SnapshotHeader header) {
    if (header.getAclIndex() == 0) {
      return AclState.EMPTY;
    }
    if (header.getFeatureLevel() < FeatureLevel.ACCESS_CONTROL) {
      throw new IllegalArgumentException(
          "the snapshot is invalid: it has ACLs, but its feature level does not support ACLs");
    }
    return new AclStateBuilder(AclState.EMPTY)
        .build(header.getAclIndex(), header.getAclBootstrapIndex());
  }

  /** Adds a record of a snapshot. */
  public static AclState plus(AclState state, SnapshotRecord record) {
    if (state.index() == 0) {
      throw new IllegalArgumentException("snapshot contains an unexpected ACL record");
    }
    AclWire.Stored m = record.getAcl();
    AclStateBuilder next = new AclStateBuilder(state);
    switch (m.getKindCase()) {
      case POLICY -> {
        requireIntact(
            !m.getPolicy().getId().equals(AclPolicy.MANAGEMENT_ID)
                || m.getPolicy().getFile().isEmpty());
        next.policy(m.getPolicy().getId(), versioned(record, AclModelCodec.decode(m.getPolicy())));
      }
      case ROLE ->
          next.role(m.getRole().getId(), versioned(record, AclModelCodec.decode(m.getRole())));
      case TOKEN -> {
        AclToken token = AclModelCodec.decode(m.getToken());
        requireIntact(
            token.accessorId().equals(AclToken.ANONYMOUS_ID)
                ? token.equals(AclToken.ANONYMOUS.with(token.description(), token.grants()))
                : !next.hasSecret(token.secretHash()));
        next.token(token.accessorId(), versioned(record, token));
      }
      case DECLARATION ->
          next.declaration(
              m.getDeclaration().getServer(),
              versioned(record, AclModelCodec.decode(m.getDeclaration())));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException(
              "the snapshot contains ACL data from a newer version of discovery");
    }
    return next.build(state.index(), state.bootstrapIndex());
  }

  private static void requireIntact(boolean intact) {
    if (!intact) {
      throw new IllegalArgumentException(
          "the snapshot contains a duplicate token, or a damaged built-in token or policy");
    }
  }
}
