package io.discovery.catalog.change;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclModelCodec;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclStateBuilder;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies one ACL command. Each step returns why the command is refused, or null. */
public final class AclChange {
  private final AclState before;
  private final AclStateBuilder next;
  private final long index;
  private final int featureLevel;
  private long bootstrapIndex;
  private boolean changed = true;

  private AclChange(Snapshot at) {
    this.before = at.acl();
    this.next = new AclStateBuilder(before);
    this.index = at.index();
    this.featureLevel = at.featureLevel();
    this.bootstrapIndex = before.bootstrapIndex();
  }

  /** The lowest feature level at which the command may be proposed. */
  public static int since(Command.Acl command) {
    if (command instanceof Command.DeclarePolicies c
        && c.policies().stream().anyMatch(AclPolicy::reserves)) {
      return FeatureLevel.RESERVATIONS;
    }
    return command.storedGrants().templates().isEmpty()
        ? FeatureLevel.ACCESS_CONTROL
        : FeatureLevel.TEMPLATED_POLICIES;
  }

  public static ApplyResult apply(Snapshot at, Command.Acl command) {
    if (command instanceof Command.AclBootstrap c && !c.configured() && at.acl().isBootstrapped()) {
      return ApplyResult.conflict(at);
    }
    AclChange change = new AclChange(at);
    String refusal = change.execute(command);
    AclState after = change.next.build(at.index(), change.bootstrapIndex);
    if (refusal == null) {
      refusal = AclLimits.refusal(at.acl(), after);
    }
    if (refusal != null) {
      return ApplyResult.refused(at, refusal);
    }
    return change.changed
        ? ApplyResult.done(at.with(after), new Topic.Acls())
        : ApplyResult.done(at);
  }

  private @Nullable String execute(Command.Acl command) {
    return switch (command) {
      case Command.AclBootstrap c -> bootstrap(c);
      case Command.TokenCreate c -> createToken(c.token());
      case Command.TokenUpdate c -> updateToken(c);
      case Command.TokenDelete c -> deleteToken(c.accessorId());
      case Command.PolicySet c -> setPolicy(c.policy(), c.create());
      case Command.PolicyDelete c -> deletePolicy(c.id());
      case Command.RoleSet c -> setRole(c.role(), c.create());
      case Command.RoleDelete c -> {
        changed = before.roles().containsKey(c.id());
        next.role(c.id(), null);
        yield null;
      }
      case Command.DeclarePolicies c -> declare(c);
    };
  }

  private @Nullable String bootstrap(Command.AclBootstrap c) {
    if (!before.isBootstrapped()) {
      bootstrapIndex = index;
    }
    AclToken existing = before.tokenByHash(c.token().secretHash());
    if (c.configured()
        && existing != null
        && !isReserved(existing)
        && !existing.isExpired(c.token().createdAt())) {
      changed = !before.isBootstrapped();
      return null;
    }
    return createToken(c.token());
  }

  private static boolean isReserved(AclToken token) {
    return token.secretHash().equals(AclToken.ANONYMOUS.secretHash())
        || token.secretHash().equals(AclToken.hash(AclToken.LOCAL_SECRET));
  }

  private @Nullable String createToken(AclToken token) {
    if (isReserved(token)) {
      return "Invalid Token: the secrets \"anonymous\" and \"local\" are reserved; use a random"
          + " UUID";
    }
    // Only this command adds tokens, so expired ones cannot accumulate, and no timer is needed.
    for (Versioned<AclToken> each : before.tokens().values()) {
      if (each.value().isExpired(token.createdAt())) {
        next.token(each.value().accessorId(), null);
      }
    }
    if (next.hasAccessor(token.accessorId())) {
      return "Invalid Token: AccessorID is already in use; omit it to get a random one";
    }
    if (next.hasSecret(token.secretHash())) {
      return "Invalid Token: SecretID is already in use; omit it to get a random one";
    }
    next.token(token.accessorId(), stored(token, null));
    return check(token.grants());
  }

  private @Nullable String updateToken(Command.TokenUpdate c) {
    Versioned<AclToken> old = before.tokens().get(c.accessorId());
    if (old == null) {
      return "Cannot find token with this AccessorID; see `discovery acl token list`";
    }
    next.token(c.accessorId(), stored(old.value().with(c.description(), c.grants()), old));
    return check(c.grants());
  }

  private @Nullable String deleteToken(String accessorId) {
    if (accessorId.equals(AclToken.ANONYMOUS_ID)) {
      return "the anonymous token cannot be deleted; remove its policies instead";
    }
    changed = next.hasAccessor(accessorId);
    next.token(accessorId, null);
    return null;
  }

  private @Nullable String setPolicy(AclPolicy policy, boolean create) {
    if (policy.id().equals(AclPolicy.READ_ONLY_ID)) {
      return "the built-in read-only policy cannot be changed; create another policy";
    }
    Versioned<AclPolicy> old = before.policies().get(policy.id());
    if (create != (old == null)) {
      return wrongId("policy", policy.id(), create);
    }
    AclPolicy current = old == null ? policy : old.value();
    if (current.isFromFile() || policy.isFromFile()) {
      return "policy \"%s\" is declared in %s on the servers; change it there, not through the API"
          .formatted(current.name(), current.file());
    }
    if (policy.id().equals(AclPolicy.MANAGEMENT_ID)
        && !(policy.text().equals(current.text())
            && policy.rules().equals(current.rules())
            && policy.datacenters().isEmpty())) {
      return "the Rules and Datacenters of the built-in management policy cannot be changed; create"
          + " another policy";
    }
    Versioned<AclPolicy> sameName = before.storedPolicyByName(policy.name());
    if (sameName != null && !sameName.value().id().equals(policy.id())) {
      return nameInUse("Policy", policy.name());
    }
    next.policy(policy.id(), stored(policy, old));
    return null;
  }

  private @Nullable String deletePolicy(String id) {
    if (id.equals(AclPolicy.MANAGEMENT_ID) || id.equals(AclPolicy.READ_ONLY_ID)) {
      return "a built-in policy cannot be deleted; remove it from tokens and roles instead";
    }
    changed = before.policies().containsKey(id);
    next.policy(id, null);
    return null;
  }

  private @Nullable String setRole(AclRole role, boolean create) {
    Versioned<AclRole> old = before.roles().get(role.id());
    if (create != (old == null)) {
      return wrongId("role", role.id(), create);
    }
    Versioned<AclRole> sameName = before.roleByName(role.name());
    if (sameName != null && !sameName.value().id().equals(role.id())) {
      return nameInUse("Role", role.name());
    }
    next.role(role.id(), stored(role, old));
    return check(role.grants());
  }

  private @Nullable String check(AclGrants grants) {
    if (grants.count() > AclLimits.MAX_GRANTS) {
      return ("the token or role would have %d policies, roles and identities, but at most %d are"
              + " allowed; combine policies")
          .formatted(grants.count(), AclLimits.MAX_GRANTS);
    }
    String unsupported = grants.refusalAt(featureLevel);
    if (unsupported != null) {
      return unsupported;
    }
    for (String id : grants.policies()) {
      if (before.policy(id) == null) {
        return "No such ACL policy with ID \"%s\"; see `discovery acl policy list`".formatted(id);
      }
    }
    for (String id : grants.roles()) {
      if (!before.roles().containsKey(id)) {
        return "No such ACL role with ID \"%s\"; see `discovery acl role list`".formatted(id);
      }
    }
    return null;
  }

  private @Nullable String declare(Command.DeclarePolicies c) {
    for (AclPolicy each : c.policies()) {
      if (!each.isFromFile() || !each.id().equals(AclPolicy.fileId(each.name()))) {
        return "policy \"%s\" was refused, because this request accepts only policies from files; create it through /v1/acl/policy"
            .formatted(each.name());
      }
    }
    List<AclPolicy> declared = c.declarationAfter(before);
    if (AclModelCodec.encode(c.server(), declared).getSerializedSize()
        > AclLimits.MAX_DECLARATION_BYTES) {
      return "the policy files of server %s take more than %d bytes; remove some"
          .formatted(c.server(), AclLimits.MAX_DECLARATION_BYTES);
    }
    changed = !declared.equals(before.declaredBy(c.server()));
    Map<String, AclPolicy> previous = new TreeMap<>();
    before.declaredBy(c.server()).forEach(each -> previous.put(each.id(), each));
    for (AclPolicy each : declared) {
      Versioned<AclPolicy> old = before.policies().get(each.id());
      if (!each.equals(previous.remove(each.id())) && (old == null || !old.value().equals(each))) {
        next.policy(each.id(), stored(each, old));
      }
    }
    previous.keySet().forEach(id -> next.policy(id, null));
    storeDeclaration(c.server(), declared);
    return null;
  }

  private void storeDeclaration(String server, List<AclPolicy> declared) {
    Versioned<List<AclPolicy>> old = before.declarations().get(server);
    if (old == null && before.declarations().size() >= AclLimits.MAX_DECLARATIONS) {
      before.declarations().entrySet().stream()
          .min(Comparator.comparingLong(each -> each.getValue().modifyIndex()))
          .ifPresent(oldest -> next.declaration(oldest.getKey(), null));
    }
    next.declaration(server, declared.isEmpty() ? null : stored(declared, old));
  }

  private <T> Versioned<T> stored(T value, @Nullable Versioned<T> old) {
    return new Versioned<>(value, old == null ? index : old.createIndex(), index);
  }

  private static String wrongId(String kind, String id, boolean exists) {
    return exists
        ? "%s %s already exists; update it instead".formatted(kind, id)
        : "cannot find %s %s; see `discovery acl %s list`".formatted(kind, id, kind);
  }

  private static String nameInUse(String kind, String name) {
    return "Invalid %s: A %s with Name \"%s\" already exists; update it, or choose another name"
        .formatted(kind, kind, name);
  }
}
