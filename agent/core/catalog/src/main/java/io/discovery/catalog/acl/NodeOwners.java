package io.discovery.catalog.acl;

import io.discovery.catalog.values.FoldedNames;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Which certificate has which node name, and which of these machines are servers. A certificate has
 * at most one name. An entry outlasts its node, so that nobody takes the name of a machine that is
 * shut down; it ends when the machine is retired. All names are folded. Immutable.
 *
 * @param certnames by node
 * @param nodes by certname
 * @param servers certnames
 */
public record NodeOwners(
    PSortedMap<String, String> certnames,
    PSortedMap<String, String> nodes,
    PSortedSet<String> servers) {
  public static final NodeOwners EMPTY =
      new NodeOwners(TreePMap.empty(), TreePMap.empty(), TreePSet.empty());

  /** The certname that has this node name, in any case. */
  public @Nullable String certnameOf(String node) {
    return certnames.get(FoldedNames.fold(node));
  }

  /** The node name that this certname has, in any case. */
  public @Nullable String nodeOf(String certname) {
    return nodes.get(FoldedNames.fold(certname));
  }

  public boolean isServer(String certname) {
    return servers.contains(FoldedNames.fold(certname));
  }

  /** Gives the name to the certificate, in place of what either had before. */
  public NodeOwners with(String node, String certname, boolean server) {
    String name = FoldedNames.fold(node);
    String owner = FoldedNames.fold(certname);
    NodeOwners rest = without(name).without(nodes.getOrDefault(owner, name));
    return new NodeOwners(
        rest.certnames.plus(name, owner),
        rest.nodes.plus(owner, name),
        server ? rest.servers.plus(owner) : rest.servers);
  }

  /** Frees a node name. */
  public NodeOwners without(String node) {
    String owner = certnameOf(node);
    return owner == null
        ? this
        : new NodeOwners(
            certnames.minus(FoldedNames.fold(node)), nodes.minus(owner), servers.minus(owner));
  }
}
