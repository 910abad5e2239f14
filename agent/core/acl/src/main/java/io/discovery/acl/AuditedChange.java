package io.discovery.acl;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Operation;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a command does to one object, for the audit log. It contains no value and no secret.
 *
 * @param action such as {@code key.write}
 * @param oldIndex modify index of the object before the command; 0 if it did not exist or has none
 */
public record AuditedChange(String action, String object, long oldIndex) {
  /**
   * The changes of a command. New output of a check and repeated registrations are left out: they
   * arrive all the time.
   */
  public static List<AuditedChange> of(Command command, Snapshot before) {
    return switch (command) {
      case Command.Register c -> registered(c, before);
      case Command.DeregisterNode c ->
          one("node.delete", c.node(), before.registry().node(c.node()).map(NodeEntry::node));
      case Command.DeregisterService c ->
          one(
              "service.delete",
              c.node() + "/" + c.serviceId(),
              before.registry().node(c.node()).map(on -> on.services().get(c.serviceId())));
      case Command.DeregisterCheck c ->
          one(
              "check.delete",
              c.node() + "/" + c.checkId(),
              before.registry().node(c.node()).map(on -> on.checks().get(c.checkId())));
      case Command.UpdateCoordinate c -> one("coordinate.write", c.node());
      case Command.KvPut c -> one("key.write", c.key(), before.kv().get(c.key()));
      case Command.KvDelete c -> one("key.delete", c.key(), before.kv().get(c.key()));
      case Command.KvAcquire c -> one("key.acquire", c.key(), before.kv().get(c.key()));
      case Command.KvRelease c -> one("key.release", c.key(), before.kv().get(c.key()));
      case Command.KvDeleteTree c -> one("key.delete_tree", c.prefix());
      case Command.SessionCreate c -> one("session.create", c.session().id());
      case Command.SessionDestroy c ->
          one("session.destroy", c.session(), before.sessions().get(c.session()));
      case Command.GossipKeysSet _ -> one("keyring.rotate", "");
      case Command.OwnerSet c -> one("node.owner", c.node());
      case Command.Note c -> one(c.action(), c.node());
      case Command.AutopilotSet _ ->
          one("autopilot.write", "", Optional.ofNullable(before.autopilot()));
      case Command.RestoreEnd _ ->
          List.of(new AuditedChange("snapshot.restore", "", before.index()));
      case Command.Acl c -> acl(c, before.acl());
      case Command.Transaction c -> transaction(c, before);
      case Command.OfPart c -> ((PartCommand) c).audit(before);
      case QueryCommands.Create c -> query("query.write", c.query().name(), c.query().id(), before);
      case QueryCommands.Update c -> query("query.write", c.query().name(), c.query().id(), before);
      case QueryCommands.Delete c -> query("query.delete", "", c.id(), before);
      case QueryCommands.Declare c -> one("query.declare", c.server());
      case Command.Expected c -> expected(c);
      case Command.RestoreBegin _, Command.RestorePart _, Command.SessionExpire _ -> List.of();
    };
  }

  private static List<AuditedChange> expected(Command.Expected command) {
    return switch (command) {
      case ExpectedCommands.Retire c -> one("node.retire", c.node());
      case ExpectedCommands.Leave c -> one("node.retire", c.node());
      case ExpectedCommands.Declare _,
          ExpectedCommands.Expire _,
          ExpectedCommands.EndMaintenance _ ->
          List.of();
    };
  }

  private static List<AuditedChange> transaction(Command.Transaction c, Snapshot before) {
    return c.operations().stream()
        .map(Operation::change)
        .filter(Objects::nonNull)
        .flatMap(each -> of(each, before).stream())
        .toList();
  }

  private static List<AuditedChange> acl(Command.Acl command, AclState before) {
    return switch (command) {
      case Command.AclBootstrap c -> acl("token", c.token().accessorId(), before.tokens());
      case Command.TokenCreate c -> acl("token", c.token().accessorId(), before.tokens());
      case Command.TokenUpdate c -> acl("token", c.accessorId(), before.tokens());
      case Command.TokenDelete c -> acl("token", c.accessorId(), before.tokens());
      case Command.PolicySet c -> acl("policy", c.policy().id(), before.policies());
      case Command.PolicyDelete c -> acl("policy", c.id(), before.policies());
      case Command.RoleSet c -> acl("role", c.role().id(), before.roles());
      case Command.RoleDelete c -> acl("role", c.id(), before.roles());
      case Command.DeclarePolicies c -> acl("policy files of", c.server(), before.declarations());
    };
  }

  private static <T> List<AuditedChange> acl(
      String kind, String id, Map<String, Versioned<T>> entries) {
    return one("acl.write", kind + " " + id, Optional.ofNullable(entries.get(id)));
  }

  /** Names the query, because its id is a secret if it has no name. */
  private static List<AuditedChange> query(String action, String name, String id, Snapshot before) {
    Optional<Versioned<PreparedQuery>> old = Optional.ofNullable(before.queries().withId(id));
    return one(
        action, name.isEmpty() ? old.map(each -> each.value().name()).orElse("") : name, old);
  }

  /** The change of one object that has no index. */
  public static List<AuditedChange> one(String action, String object) {
    return List.of(new AuditedChange(action, object, 0));
  }

  private static List<AuditedChange> one(
      String action, String object, Optional<? extends Versioned<?>> old) {
    return List.of(
        new AuditedChange(action, object, old.isPresent() ? old.get().modifyIndex() : 0));
  }

  private static List<AuditedChange> registered(Command.Register c, Snapshot before) {
    String node = c.node().name();
    Optional<NodeEntry> known = before.registry().node(node);
    List<AuditedChange> changes = new ArrayList<>();
    if (known.isEmpty() || !(c.keepNode() || known.get().node().value().equals(c.node()))) {
      changes.addAll(one("node.write", node, known.map(NodeEntry::node)));
    }
    for (Service service : c.services()) {
      Optional<Versioned<Service>> old = known.map(on -> on.services().get(service.id()));
      if (old.isEmpty() || !old.get().value().equals(service)) {
        changes.addAll(one("service.write", node + "/" + service.id(), old));
      }
    }
    for (Check check : c.checks()) {
      Optional<Versioned<Check>> old = known.map(on -> on.checks().get(check.id()));
      if (old.isEmpty()
          || old.get().value().status() != check.status()
          || !old.get().value().serviceId().equals(check.serviceId())) {
        changes.addAll(one("check.write", node + "/" + check.id(), old));
      }
    }
    return changes;
  }
}
