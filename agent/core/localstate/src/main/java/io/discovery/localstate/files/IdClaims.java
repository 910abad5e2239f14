package io.discovery.localstate.files;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Assigns ids to the definitions of all files. A definition keeps an id until its file no longer
 * declares it. Then the definition that has waited longest gets the id.
 *
 * <p>A file that is in effect as a whole changes as a whole: while its new version waits for an id,
 * the old one stays. Each definition of a new file takes effect on its own.
 */
final class IdClaims {
  /** Has the lingering claims: their files no longer declare them, but they are in effect. */
  private final Removals<IdClaim> removals;

  private final SortedMap<Long, IdClaim> bySequence = new TreeMap<>();
  private final Map<String, Map<DeclaredId, IdClaim>> byPath = new HashMap<>();

  private final Map<DeclaredId, IdClaim> holders = new HashMap<>();

  /** The paths that have had a version in effect as a whole. */
  private final Set<String> whole = new HashSet<>();

  private long claimsMade;
  private boolean changed;

  /**
   * A claim that waits for an id.
   *
   * @param taken the id that another file holds
   */
  record Conflict(IdClaim claim, DeclaredId taken, IdClaim holder) {}

  IdClaims(Removals<IdClaim> removals) {
    this.removals = removals;
  }

  /** Replaces the declaration of a file. */
  void declare(String path, Declaration declaration) {
    Map<DeclaredId, IdClaim> own = byPath.computeIfAbsent(path, added -> new HashMap<>());
    own.values().forEach(claim -> claim.dropped = !removals.isDelayed(claim));
    for (IdClaim.Item item : IdClaim.itemsOf(declaration)) {
      IdClaim claim = own.get(item.id());
      if (claim == null) {
        // The definition of a renamed file comes before those that have waited for its ids.
        IdClaim holder = holders.get(item.id());
        long number = ++claimsMade;
        boolean moved = holder != null && item.equals(holder.inEffect);
        claim = new IdClaim(path, item.id(), moved ? Long.MIN_VALUE + number : number, item);
        own.put(item.id(), claim);
        bySequence.put(claim.sequence, claim);
      }
      claim.wanted = item;
      claim.dropped = false;
      removals.cancel(claim);
    }
    if (own.isEmpty()) {
      byPath.remove(path);
    }
  }

  /** Forgets the changes of a file that are still waiting. */
  void withdraw(String path) {
    for (IdClaim claim : List.copyOf(byPath.getOrDefault(path, Map.of()).values())) {
      claim.dropped = false;
      if (claim.inEffect == null) {
        remove(claim);
      } else {
        claim.wanted = claim.inEffect;
      }
    }
  }

  /**
   * Drops removed definitions whose time is over, and makes every change whose ids are free.
   * Returns the removed definitions that now stay in effect because of a Puppet run.
   */
  List<IdClaim> resolve(long now) {
    for (IdClaim claim : removals.takeDue(now)) {
      remove(claim);
    }
    List<IdClaim> removed = new ArrayList<>();
    // Each round makes at least one more change permanently, so the loop terminates.
    boolean progress = true;
    while (progress) {
      progress = false;
      for (Set<IdClaim> change : changes()) {
        if (conflicts(change, change).isEmpty()) {
          make(now, change, removed);
          progress = true;
        }
      }
      Set<IdClaim> exchange = progress ? Set.of() : exchange();
      make(now, exchange, removed);
      progress |= !exchange.isEmpty();
    }
    byPath.keySet().stream().filter(this::isSatisfied).forEach(whole::add);
    return removals.isRunLive() ? removed.stream().filter(removals::isDelayed).toList() : List.of();
  }

  /** The claims that wait, in the groups that take effect together; removals come first. */
  private List<Set<IdClaim>> changes() {
    Map<Object, Set<IdClaim>> groups = new LinkedHashMap<>();
    for (IdClaim claim : bySequence.values()) {
      if (!claim.satisfied() && !removals.isDelayed(claim)) {
        Object unit = whole.contains(claim.path) ? claim.path : claim;
        groups.computeIfAbsent(unit, _ -> new LinkedHashSet<>()).add(claim);
      }
    }
    return groups.values().stream()
        .sorted(Comparator.comparing(group -> !group.stream().allMatch(claim -> claim.dropped)))
        .toList();
  }

  /** The claims of the changes that wait only for each other's old versions. */
  private Set<IdClaim> exchange() {
    List<Set<IdClaim>> changes = new ArrayList<>(changes());
    changes.removeIf(change -> change.stream().allMatch(claim -> claim.inEffect == null));
    // By path, because a restart forgets which one has waited longest.
    changes.sort(Comparator.comparing(change -> change.iterator().next().path));
    while (true) {
      Set<IdClaim> all = new LinkedHashSet<>();
      changes.forEach(all::addAll);
      Set<DeclaredId> wanted = new HashSet<>();
      if (!changes.removeIf(change -> !conflicts(change, all).isEmpty())
          && !changes.removeIf(change ->
              !change.stream().flatMap(it -> it.wantedIds().stream()).allMatch(wanted::add))) {
        return all;
      }
    }
  }

  /** The first id of each claim that another one would still hold after all those of the group. */
  private List<Conflict> conflicts(Set<IdClaim> change, Set<IdClaim> group) {
    List<Conflict> conflicts = new ArrayList<>();
    for (IdClaim claim : change) {
      for (DeclaredId id : claim.wantedIds()) {
        IdClaim holder = holders.get(id);
        if (holder != null
            && holder != claim
            && !removals.isDelayed(holder)
            && (!group.contains(holder) || holder.wantedIds().contains(id))) {
          conflicts.add(new Conflict(claim, id, holder));
          break;
        }
      }
    }
    return conflicts;
  }

  private void make(long now, Set<IdClaim> change, List<IdClaim> removed) {
    List<IdClaim> declared = change.stream().filter(claim -> !claim.dropped).toList();
    for (IdClaim claim : change) {
      if (!claim.dropped) {
        release(claim);
      } else if (claim.inEffect != null && removals.delay(now, claim)) {
        claim.dropped = false;
        removed.add(claim);
      } else {
        remove(claim);
      }
    }
    declared.forEach(this::activate);
  }

  private void activate(IdClaim claim) {
    claim.inEffect = claim.wanted;
    changed = true;
    for (DeclaredId id : claim.wanted.ids()) {
      IdClaim holder = holders.get(id);
      if (holder != null) {
        yieldTo(claim, holder, id);
      }
      holders.put(id, claim);
    }
  }

  /**
   * A lingering claim gives up an id that another definition declares. Its service stays only if
   * the id is that of a check which goes on applying to it.
   */
  private void yieldTo(IdClaim successor, IdClaim lingering, DeclaredId id) {
    if (lingering.inEffect instanceof IdClaim.ServiceItem service
        && !lingering.id.equals(id)
        && successor.checks(service.serviceId())) {
      lingering.inEffect = service.without(id);
    } else {
      remove(lingering);
    }
  }

  private void remove(IdClaim claim) {
    release(claim);
    removals.cancel(claim);
    claim.inEffect = null;
    bySequence.remove(claim.sequence);
    Map<DeclaredId, IdClaim> own = byPath.get(claim.path);
    if (own != null) {
      own.remove(claim.id);
      if (own.isEmpty()) {
        byPath.remove(claim.path);
        whole.remove(claim.path);
      }
    }
  }

  private void release(IdClaim claim) {
    if (claim.inEffect != null) {
      changed = true;
      for (DeclaredId id : claim.inEffect.ids()) {
        holders.remove(id, claim);
      }
    }
  }

  /** All claims that wait for an id. */
  List<Conflict> conflicts() {
    return changes().stream().flatMap(change -> conflicts(change, change).stream()).toList();
  }

  /** Whether a version of this file is in effect as a whole. */
  boolean isWhole(String path) {
    return whole.contains(path);
  }

  /** Whether any definition of this file is in effect. */
  boolean holdsAny(String path) {
    return byPath.getOrDefault(path, Map.of()).values().stream()
        .anyMatch(it -> it.inEffect != null);
  }

  /** Whether all that this file declares is in effect. */
  boolean isSatisfied(String path) {
    return byPath.getOrDefault(path, Map.of()).values().stream()
        .allMatch(claim -> claim.satisfied() || removals.isDelayed(claim));
  }

  /** Whether the definitions in effect may have changed since the last call. */
  boolean takeChanged() {
    boolean was = changed;
    changed = false;
    return was;
  }

  /** The definitions in effect, by path. */
  SortedMap<String, Declaration> inEffect() {
    SortedMap<String, List<ServiceDefinition>> services = new TreeMap<>();
    SortedMap<String, List<CheckDefinition>> checks = new TreeMap<>();
    for (IdClaim claim : bySequence.values()) {
      switch (claim.inEffect) {
        case null -> {}
        case IdClaim.ServiceItem item ->
            services.computeIfAbsent(claim.path, path -> new ArrayList<>()).add(item.definition());
        case IdClaim.CheckItem item ->
            checks.computeIfAbsent(claim.path, path -> new ArrayList<>()).add(item.definition());
      }
    }
    SortedMap<String, Declaration> inEffect = new TreeMap<>();
    services.forEach((path, own) ->
        inEffect.put(path, new Declaration(own, checks.getOrDefault(path, List.of()))));
    checks.forEach((path, own) -> inEffect.putIfAbsent(path, new Declaration(List.of(), own)));
    return Collections.unmodifiableSortedMap(inEffect);
  }
}
