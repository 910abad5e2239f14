package io.discovery.acl;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node name belongs to the certificate that first uses it. An agent may use a free name before
 * that is recorded in {@link NodeOwners}, so its first write need not wait.
 *
 * @param listed whether the configuration lists the servers' certnames, so that only those count
 */
public record NodeClaims(boolean listed) {
  /** Adds what the state gives to a certificate: its node, or the permissions of a server. */
  public Identity extend(Identity identity, Credential credential, Snapshot state) {
    if (credential instanceof Credential.Certificate(Caller.Certificate holder)) {
      return !listed && state.owners().isServer(holder.certname())
          ? Identity.SERVER
          : withNode(identity, state.owners().nodeOf(holder.certname()));
    }
    return credential instanceof Credential.Agent agent
            && agent.caller() instanceof Caller.Certificate holder
            && mayUse(holder, agent, state)
        ? withNode(identity, agent.node())
        : identity;
  }

  private static Identity withNode(Identity identity, @Nullable String node) {
    return node == null || identity.withAcls().allows(Requirement.write(Resource.AGENT, node))
        ? identity
        : identity.plus(new Permissions.OwnNode(node));
  }

  private boolean mayUse(Caller.Certificate holder, Credential.Agent agent, Snapshot state) {
    String certname = FoldedNames.fold(holder.certname());
    String owner = state.owners().certnameOf(agent.node());
    if (owner != null) {
      return owner.equals(certname);
    }
    NodeEntry entry = state.registry().findNode(agent.node());
    if (entry == null) {
      return !agent.node().isEmpty();
    }
    // The node is older than the record of owners, or comes from a backup. One without an id has
    // no agent. Anybody can read an id, so it counts only where any machine could write the node.
    Node node = entry.node().value();
    return !node.id().isEmpty()
        && (node.address().equals(holder.address())
            || (!listed
                && (node.id().equals(agent.id())
                    || certname.startsWith(FoldedNames.fold(node.name()) + "."))));
  }

  /**
   * The command that records the name of a client agent; null if there is nothing to record.
   *
   * @param isNamesake whether the certname alone gives that name, which then overrides a claim
   */
  public Command.@Nullable OwnerSet claim(
      Credential.Agent agent, boolean isNamesake, Snapshot state) {
    return agent.caller() instanceof Caller.Certificate holder
            && (isNamesake || mayUse(holder, agent, state))
        ? record(agent.node(), holder.certname(), /* server= */ false, state)
        : null;
  }

  /** The command that records an owner; null if there is nothing to record. */
  public static Command.@Nullable OwnerSet record(
      String node, String certname, boolean server, Snapshot state) {
    String former = state.owners().nodeOf(certname);
    // Agents that share a certificate must not take turns.
    if (former != null
        && !former.equalsIgnoreCase(node)
        && state.registry().findNode(former) != null) {
      return null;
    }
    String owner = Objects.requireNonNullElse(state.owners().certnameOf(node), "");
    return owner.equalsIgnoreCase(certname) && state.owners().isServer(certname) == server
        ? null
        : new Command.OwnerSet(node, owner, certname, server);
  }
}
