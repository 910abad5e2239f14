package io.discovery.config.declarations;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.config.declarations.DeclarationSync.Declaration;
import io.discovery.config.declarations.DeclarationSync.Executors;
import io.discovery.config.keys.PolicyFiles;
import io.discovery.runtime.WarnOnChange;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Declares the policies of a server's files. Any thread. */
public final class PolicySync implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.policies");

  private final DeclarationSync sync;
  private final String node;
  private final boolean server;
  private final WarnOnChange ignored = new WarnOnChange(LOG);

  /**
   * Creates the component; it writes nothing before {@link #caughtUp} and {@link #use}.
   *
   * @param server false on a client agent, which only logs that it ignores policies
   */
  public PolicySync(CatalogAccess catalog, String node, boolean server) {
    this(catalog, node, server, Executors.SHARED);
  }

  PolicySync(CatalogAccess catalog, String node, boolean server, Executors executors) {
    this.sync = new DeclarationSync(catalog, new Topic.Acls(), "policies", LOG, executors);
    this.node = node;
    this.server = server;
  }

  /** Sets what the files declare; does not block. */
  public void use(PolicyFiles.Declared files) {
    if (server) {
      sync.use(state -> declaration(state, files));
    } else if (!files.policies().isEmpty()) {
      ignored.warnFirst(ignoredOnClient(files));
    }
  }

  /** Reports that the catalog of this agent is current. */
  public void caughtUp() {
    sync.caughtUp();
  }

  /** The warning of a client agent whose files have policies. */
  public static String ignoredOnClient(PolicyFiles.Declared files) {
    return "this client agent ignores the policies in "
        + files.policies().getFirst().file()
        + ", because only servers read policies; put the file on the servers";
  }

  private Declaration declaration(Snapshot state, PolicyFiles.Declared files) {
    List<AclPolicy> before = state.acl().declaredBy(node);
    List<String> broken =
        before.stream()
            .map(AclPolicy::file)
            .filter(file -> DeclarationSync.isBroken(file, files.brokenPaths()))
            .distinct()
            .sorted()
            .toList();
    Command.DeclarePolicies command = new Command.DeclarePolicies(node, files.policies(), broken);
    return new Declaration(
        command, command.isDeclaredIn(state.acl()), () -> logChanges(before, command));
  }

  private static void logChanges(List<AclPolicy> before, Command.DeclarePolicies command) {
    Set<AclPolicy> unchanged = new HashSet<>(before);
    Set<String> ids = new HashSet<>();
    for (AclPolicy policy : command.policies()) {
      ids.add(policy.id());
      if (!unchanged.contains(policy)) {
        LOG.log(Level.INFO, "policy in effect name=" + policy.name() + " file=" + policy.file());
      }
    }
    for (AclPolicy policy : before) {
      if (!ids.contains(policy.id()) && !command.brokenFiles().contains(policy.file())) {
        LOG.log(Level.INFO, "policy removed name=" + policy.name() + " file=" + policy.file());
      }
    }
  }

  @Override
  public void close() {
    sync.close();
  }
}
