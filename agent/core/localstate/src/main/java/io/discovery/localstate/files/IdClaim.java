package io.discovery.localstate.files;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The claim of one definition in a file to the ids that it declares. The definition is in effect as
 * a whole or not at all, because a service without one of its checks would be answered while it is
 * unhealthy.
 */
final class IdClaim {
  final String path;
  final DeclaredId id;

  /** Order in which claims were made; the lowest number is the earliest. */
  final long sequence;

  /** The current definition in the file. */
  Item wanted;

  /** The definition in effect: an older version while the wanted one cannot get all its ids. */
  @Nullable Item inEffect;

  /** Whether its file no longer declares it, and that change has not been made yet. */
  boolean dropped;

  IdClaim(String path, DeclaredId id, long sequence, Item wanted) {
    this.path = path;
    this.id = id;
    this.sequence = sequence;
    this.wanted = wanted;
  }

  boolean satisfied() {
    return !dropped && wanted.equals(inEffect);
  }

  Set<DeclaredId> wantedIds() {
    return dropped ? Set.of() : wanted.ids();
  }

  /** Whether the definition in effect is this service, or a check of it. */
  boolean checks(String serviceId) {
    return inEffect != null && inEffect.serviceId().equals(serviceId);
  }

  /** A definition at the top level of a file. */
  sealed interface Item {
    DeclaredId id();

    /** All ids that it declares. */
    Set<DeclaredId> ids();

    /** The service to which its checks apply; empty for the node. */
    String serviceId();
  }

  record ServiceItem(ServiceDefinition definition) implements Item {
    @Override
    public DeclaredId id() {
      return DeclaredId.service(definition.service().id());
    }

    @Override
    public Set<DeclaredId> ids() {
      Set<DeclaredId> ids = new LinkedHashSet<>();
      ids.add(id());
      for (CheckDefinition check : definition.checks()) {
        ids.add(DeclaredId.check(check.id()));
      }
      return ids;
    }

    @Override
    public String serviceId() {
      return definition.service().id();
    }

    ServiceItem without(DeclaredId check) {
      List<CheckDefinition> rest = new ArrayList<>(definition.checks());
      rest.removeIf(one -> DeclaredId.check(one.id()).equals(check));
      return new ServiceItem(
          new ServiceDefinition(definition.service(), rest, definition.announce()));
    }
  }

  record CheckItem(CheckDefinition definition) implements Item {
    @Override
    public DeclaredId id() {
      return DeclaredId.check(definition.id());
    }

    @Override
    public Set<DeclaredId> ids() {
      return Set.of(id());
    }

    @Override
    public String serviceId() {
      return definition.serviceId();
    }
  }

  /** A check beside its service belongs to that service like one inside it. */
  static List<Item> itemsOf(Declaration declaration) {
    Map<String, List<CheckDefinition>> beside = new HashMap<>();
    declaration.services().forEach(each -> beside.put(each.service().id(), new ArrayList<>()));
    List<CheckDefinition> separate = new ArrayList<>();
    declaration.checks().forEach(each -> beside.getOrDefault(each.serviceId(), separate).add(each));
    List<Item> items = new ArrayList<>();
    for (ServiceDefinition each : declaration.services()) {
      List<CheckDefinition> checks = new ArrayList<>(each.checks());
      checks.addAll(beside.getOrDefault(each.service().id(), List.of()));
      items.add(new ServiceItem(new ServiceDefinition(each.service(), checks, each.announce())));
    }
    separate.forEach(check -> items.add(new CheckItem(check)));
    return items;
  }
}
