package io.discovery.external.part;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of an instance on a machine without an agent, or of one check that a client has
 * registered for such a machine.
 *
 * @param address of the node
 * @param service null for a registered check, which stays its client's
 * @param checks with their initial status
 * @param runOn the nodes that may run the checks; empty for the servers
 * @param confirm whether a failure counts only when a second machine finds it, too
 * @param definition the service with its checks, as JSON that may contain secrets. Empty if only a
 *     machine that has the declaration itself may run them.
 * @param digest of all that is declared, without the file
 */
public record ExternalService(
    String node,
    String address,
    @Nullable Service service,
    List<Check> checks,
    List<String> runOn,
    boolean confirm,
    String definition,
    String digest,
    String file) {
  public ExternalService {
    checks = List.copyOf(checks);
    runOn = runOn.stream().map(FoldedNames::fold).distinct().toList();
  }

  /** Unique in the datacenter. */
  public String key() {
    return service == null ? keyOfCheck(node, checks.getFirst().id()) : key(node, service.id());
  }

  /** The key of a registered check. */
  public static String keyOfCheck(String node, String id) {
    return key(node, "\t" + id);
  }

  /** The keys of one node are neighbours, because no name contains a tab. */
  public static String key(String node, String id) {
    return FoldedNames.fold(node) + "\t" + id;
  }

  /** Whether only a machine that has the declaration itself may run the checks. */
  public boolean isLocal() {
    return definition.isEmpty();
  }

  public boolean hasCheck(String id) {
    return checks.stream().anyMatch(each -> each.id().equals(id));
  }

  @Override
  public String toString() {
    return node + "/" + (service == null ? checks.getFirst().id() : service.id());
  }
}
