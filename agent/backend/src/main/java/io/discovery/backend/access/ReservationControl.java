package io.discovery.backend.access;

import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Reservations;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.NodeOwners;
import io.discovery.catalog.values.FoldedNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Applies {@link Reservations} on a server. Any thread; returns at once. */
public final class ReservationControl {
  /** How long the certificate of a silent agent counts; many times its pause between two calls. */
  private static final long RECENT_NANOS = 30_000_000_000L;

  private record Cache(long index, Reservations reservations) {}

  private record LastCall(Caller.Certificate machine, long at) {}

  private final AccessControl access;
  private final LongSupplier clock;

  /** By certname; the oldest first. */
  private final LinkedHashMap<String, LastCall> calls = new LinkedHashMap<>();

  private volatile Cache cache = new Cache(0, new Reservations(List.of()));

  ReservationControl(AccessControl access, LongSupplier clock) {
    this.access = access;
    this.clock = clock;
  }

  /** Checks a command, and records a refusal. Returns the message for the client, or null. */
  public @Nullable String denial(Caller writer, Command command, Snapshot state) {
    if (!(writer instanceof Caller.Certificate machine)) {
      return null;
    }
    Cache current = cache;
    if (current.index() != state.acl().index()) {
      current = new Cache(state.acl().index(), Reservations.of(state.acl()));
      cache = current;
    }
    if (current.reservations().policies().isEmpty()
        || permissions(machine) == Permissions.BuiltIn.ALL) {
      return null;
    }
    String refusal = current.reservations().refusal(machine, command, state);
    return refusal == null || access.tolerates(machine.toString(), "service:write", refusal)
        ? null
        : AccessControl.DENIED + ": " + refusal;
  }

  private Permissions permissions(Caller.Certificate machine) {
    Identity identity = access.identities().find(new Credential.Certificate(machine));
    return identity == null ? Permissions.BuiltIn.NONE : identity.withoutAcls();
  }

  /** Notes that a client agent is connected to this server. */
  public synchronized void called(Caller agent) {
    if (agent instanceof Caller.Certificate machine) {
      calls.putLast(machine.certname(), new LastCall(machine, clock.getAsLong()));
      if (calls.size() > IdentitySource.MAX_CACHED) {
        calls.pollFirstEntry();
      }
    }
  }

  private synchronized List<Caller.Certificate> recent() {
    long now = clock.getAsLong();
    calls.values().removeIf(call -> now - call.at() > RECENT_NANOS);
    return calls.values().stream().map(LastCall::machine).toList();
  }

  /** The certificates of the connected agents, by the folded names of the nodes that they own. */
  public Map<String, Caller.Certificate> connected(NodeOwners owners) {
    Map<String, Caller.Certificate> byNode = new HashMap<>();
    for (Caller.Certificate each : recent()) {
      String certname = FoldedNames.fold(each.certname());
      String host = certname.split("\\.", 2)[0];
      byNode.put(certname, each);
      String recorded = owners.nodeOf(certname);
      if (recorded != null) {
        byNode.put(recorded, each);
      }
      if (permissions(each).allows(Requirement.write(AclRule.Resource.AGENT, host))) {
        byNode.putIfAbsent(host, each);
      }
    }
    return byNode;
  }
}
