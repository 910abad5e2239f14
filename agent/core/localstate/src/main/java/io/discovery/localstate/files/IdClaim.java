package io.discovery.localstate.files;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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

  IdClaim(String path, DeclaredId id, long sequence, Item wanted) {
    this.path = path;
    this.id = id;
    this.sequence = sequence;
    this.wanted = wanted;
  }

  boolean satisfied() {
    return wanted.equals(inEffect);
  }

  /** A definition at the top level of a file. */
  sealed interface Item {
    DeclaredId id();

    /** All ids that it declares. */
    Set<DeclaredId> ids();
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
  }

  static List<Item> itemsOf(Declaration declaration) {
    List<Item> items = new ArrayList<>();
    declaration.services().forEach(service -> items.add(new ServiceItem(service)));
    declaration.checks().forEach(check -> items.add(new CheckItem(check)));
    return items;
  }
}
