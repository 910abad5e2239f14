package io.discovery.acl;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Operation;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The permissions that each command requires, as in Consul. */
public final class CommandRequirements {
  /** To write prepared queries with any name. */
  public static final Requirement WRITE_ALL_QUERIES =
      new Requirement.Prefix(Resource.QUERY, "", Level.WRITE);

  private final Snapshot state;
  private final boolean byAgent;
  private final List<Requirement> required = new ArrayList<>(2);

  private CommandRequirements(Snapshot state, boolean byAgent) {
    this.state = state;
    this.byAgent = byAgent;
  }

  /** For a client of the HTTP API, whose results are filtered. */
  public static List<Requirement> ofClient(Command command, Snapshot state) {
    return new CommandRequirements(state, false).add(command);
  }

  /**
   * For a client agent. It may register any service on a node that it may write, because it has
   * checked the client or file that declared the service.
   */
  public static List<Requirement> ofAgent(Command command, Snapshot state) {
    return new CommandRequirements(state, true).add(command);
  }

  /** Whether only servers create the command, so that no permission allows it. */
  public static boolean isReservedForServers(Command command) {
    return command instanceof Command.SessionExpire
        || command instanceof Command.DeclarePolicies
        || (command instanceof PartCommand own && own.isReservedForServers())
        || command instanceof Command.Note
        || command instanceof Command.Query
        || command instanceof Command.OwnerSet
        || command instanceof Command.GossipKeysSet;
  }

  private List<Requirement> add(Command command) {
    switch (command) {
      case Command.Register c -> register(c);
      case Command.DeregisterNode c -> write(Resource.NODE, c.node());
      case Command.UpdateCoordinate c -> write(Resource.NODE, c.node());
      case Command.DeregisterService c -> writeService(c.node(), c.serviceId(), true);
      case Command.DeregisterCheck c -> writeCheck(c.node(), c.checkId(), true);
      case Command.KvPut c -> write(Resource.KEY, c.key());
      case Command.KvDelete c -> write(Resource.KEY, c.key());
      case Command.KvAcquire c -> write(Resource.KEY, c.key());
      case Command.KvRelease c -> write(Resource.KEY, c.key());
      case Command.KvDeleteTree c -> writeKeys(c.prefix());
      case Command.SessionCreate c -> write(Resource.SESSION, c.session().node());
      case Command.SessionDestroy c -> required.add(ofSession(c.session(), state));
      case Command.SessionExpire c -> required.add(ofSession(c.session(), state));
      case Command.OfPart c -> ((PartCommand) c).require(this, state);
      case Command.Query c -> query(c);
      case ExpectedCommands.Declare c -> write(Resource.NODE, c.node());
      case ExpectedCommands.Leave c -> write(Resource.NODE, c.node());
      case ExpectedCommands.Retire _,
          ExpectedCommands.Expire _,
          ExpectedCommands.EndMaintenance _ ->
          write(Resource.OPERATOR, "");
      case Command.GossipKeysSet _ -> write(Resource.KEYRING, "");
      case Command.AutopilotSet _, Command.Note _, Command.OwnerSet _ ->
          write(Resource.OPERATOR, "");
      case Command.Transaction c -> c.operations().forEach(this::operation);
      case Command.RestoreBegin _, Command.RestorePart _, Command.RestoreEnd _, Command.Acl _ ->
          write(Resource.ACL, "");
    }
    return required;
  }

  /** To end or renew a session. One that this state does not have yet may be of any node. */
  public static Requirement ofSession(String id, Snapshot state) {
    return state
        .sessions()
        .get(id)
        .map(found -> Requirement.write(Resource.SESSION, found.value().node()))
        .orElse(new Requirement.Prefix(Resource.SESSION, "", Level.WRITE));
  }

  private void query(Command.Query command) {
    switch (command) {
      case QueryCommands.Create c -> writeQuery(c.query());
      case QueryCommands.Update c -> {
        writeQuery(c.query());
        writeQuery(c.query().id());
      }
      case QueryCommands.Delete c -> writeQuery(c.id());
      case QueryCommands.Declare _ -> required.add(WRITE_ALL_QUERIES);
    }
  }

  /** A query that this state does not have yet may have any name. */
  private void writeQuery(String id) {
    Versioned<PreparedQuery> stored = state.queries().withId(id);
    if (stored == null) {
      required.add(WRITE_ALL_QUERIES);
    } else {
      writeQuery(stored.value());
    }
  }

  /** A query without a name belongs to its session. */
  private void writeQuery(PreparedQuery query) {
    required.add(
        query.isNamed()
            ? Requirement.write(Resource.QUERY, query.name())
            : ofSession(query.session(), state));
  }

  /** A registration also requires the permissions for the entries that it replaces. */
  private void register(Command.Register c) {
    String node = c.node().name();
    NodeEntry known = state.registry().node(node).orElse(null);
    boolean changesNode = known == null || !(c.keepNode() || known.node().value().equals(c.node()));
    if (changesNode || (c.services().isEmpty() && c.checks().isEmpty())) {
      write(Resource.NODE, node);
    }
    Map<String, String> added = new HashMap<>();
    for (Service service : c.services()) {
      added.put(service.id(), service.name());
      writeOnNode(node, service.name(), byAgent);
      String replaced = serviceName(node, service.id());
      if (!replaced.isEmpty()) {
        writeOnNode(node, replaced, byAgent);
      }
    }
    // A check without a service id applies to the whole node.
    added.remove("");
    for (Check check : c.checks()) {
      writeOnNode(
          node,
          added.getOrDefault(check.serviceId(), serviceName(node, check.serviceId())),
          byAgent);
      Check replaced = check(node, check.id());
      if (replaced != null) {
        writeOnNode(node, serviceName(node, replaced.serviceId()), byAgent);
      }
    }
  }

  private void operation(Operation operation) {
    Command change = operation.change();
    if (change != null) {
      add(change);
    }
    if (byAgent) {
      // The result is not filtered, and an agent's operation may read another entry than it
      // changes.
      Stream.of(Resource.KEY, Resource.NODE, Resource.SERVICE)
          .map(Requirement::readAll)
          .forEach(required::add);
    } else if (change == null) {
      required.add(
          switch (operation.subject()) {
            case Operation.Subject.Key s -> Requirement.read(Resource.KEY, s.key());
            case Operation.Subject.Tree _ -> new Requirement.Any(Resource.KEY, Level.READ);
            case Operation.Subject.OfNode s -> Requirement.read(Resource.NODE, s.node());
            case Operation.Subject.OfService s ->
                Visibility.ofEntry(s.node(), serviceName(s.node(), s.id()));
            case Operation.Subject.OfCheck s -> {
              Check check = check(s.node(), s.id());
              yield Visibility.ofEntry(
                  s.node(), check == null ? "" : serviceName(s.node(), check.serviceId()));
            }
          });
    }
  }

  /** Requires to write all keys with a prefix. */
  public void writeKeys(String prefix) {
    required.add(new Requirement.Prefix(Resource.KEY, prefix, Level.WRITE));
  }

  /** Requires to write an instance, or its node if there is none with that id. */
  public void writeService(String node, String id, boolean nodeSuffices) {
    writeOnNode(node, serviceName(node, id), nodeSuffices);
  }

  /** The same for what a check belongs to. */
  public void writeCheck(String node, String id, boolean nodeSuffices) {
    Check check = check(node, id);
    writeService(node, check == null ? "" : check.serviceId(), nodeSuffices);
  }

  /** Requires to write one object. */
  public void write(Resource resource, String name) {
    required.add(Requirement.write(resource, name));
  }

  private void writeOnNode(String node, String service, boolean nodeSuffices) {
    required.add(
        service.isEmpty()
            ? Requirement.write(Resource.NODE, node)
            : new Requirement.Instance(node, service, nodeSuffices));
  }

  /** Empty if there is no such instance. */
  private String serviceName(String node, String id) {
    return id.isEmpty()
        ? ""
        : state
            .registry()
            .node(node)
            .map(on -> on.services().get(id))
            .map(found -> found.value().name())
            .orElse("");
  }

  private @Nullable Check check(String node, String id) {
    return state
        .registry()
        .node(node)
        .map(on -> on.checks().get(id))
        .map(Versioned::value)
        .orElse(null);
  }
}
