package io.discovery.catalog.apply;

import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclStateBuilder;
import java.util.stream.Stream;

/**
 * The ACL state after a restore.
 *
 * <p>The archive's tokens, roles and API policies replace the cluster's. The cluster keeps its own
 * if the archive has none, or if only the cluster is bootstrapped: otherwise the restore would
 * remove every management token and allow any client to bootstrap.
 *
 * <p>Policies of files are never restored, because the servers' present files define them.
 */
public final class RestoredAcls {
  private RestoredAcls() {}

  public static AclState at(long index, AclState present, AclState archived) {
    if (!archived.isBootstrapped() && (present.isBootstrapped() || !hasApiEntries(archived))) {
      return present;
    }
    AclStateBuilder next = new AclStateBuilder(AclState.EMPTY);
    Stream.concat(
            archived.policies().values().stream().filter(each -> !each.value().isFromFile()),
            present.policies().values().stream().filter(each -> each.value().isFromFile()))
        .forEach(each -> next.policy(each.value().id(), each.writtenAt(index)));
    archived.roles().forEach((id, each) -> next.role(id, each.writtenAt(index)));
    archived.tokens().forEach((id, each) -> next.token(id, each.writtenAt(index)));
    present.declarations().forEach(next::declaration);
    return next.build(index, archived.isBootstrapped() ? index : 0);
  }

  private static boolean hasApiEntries(AclState state) {
    return !state.tokens().equals(AclState.EMPTY.tokens())
        || !state.roles().isEmpty()
        || state.policies().values().stream().filter(each -> !each.value().isFromFile()).count()
            > AclState.EMPTY.policies().size();
  }
}
