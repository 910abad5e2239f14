package io.discovery.localstate.files;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.ServiceDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Assigns ids to the definitions of all files. A definition keeps an id until its file no longer
 * declares it. Then the definition that has waited longest gets the id.
 */
final class IdClaims {
  /** Has the lingering claims: their files no longer declare them, but they are in effect. */
  private final Removals<IdClaim> removals;

  private final SortedMap<Long, IdClaim> bySequence = new TreeMap<>();
  private final Map<String, Map<DeclaredId, IdClaim>> byPath = new HashMap<>();

  private final Map<DeclaredId, IdClaim> holders = new HashMap<>();
  private long nextSequence;
  private boolean changed;

  /**
   * A claim that waits for an id.
   *
   * @param taken the id that another file holds
   * @param holder path of the file that holds it
   */
  record Conflict(IdClaim claim, DeclaredId taken, String holder) {}

  IdClaims(Removals<IdClaim> removals) {
    this.removals = removals;
  }

  /**
   * Replaces the declaration of a file. Returns the removed ids that stay in effect because of a
   * Puppet run.
   */
  List<DeclaredId> declare(long now, String path, Declaration declaration) {
    Map<DeclaredId, IdClaim> own = byPath.computeIfAbsent(path, added -> new HashMap<>());
    Set<DeclaredId> declared = new HashSet<>();
    for (IdClaim.Item item : IdClaim.itemsOf(declaration)) {
      declared.add(item.id());
      IdClaim claim = own.get(item.id());
      if (claim == null) {
        claim = new IdClaim(path, item.id(), nextSequence++, item);
        own.put(item.id(), claim);
        bySequence.put(claim.sequence, claim);
      }
      claim.wanted = item;
      removals.cancel(claim);
    }
    List<DeclaredId> kept = new ArrayList<>();
    for (IdClaim claim : List.copyOf(own.values())) {
      if (!declared.contains(claim.id) && !removals.isDelayed(claim)) {
        if (claim.inEffect == null || !removals.delay(now, claim)) {
          remove(claim);
        } else if (removals.isRunLive()) {
          kept.add(claim.id);
        }
      }
    }
    if (own.isEmpty()) {
      byPath.remove(path);
    }
    return kept;
  }

  /**
   * Drops removed definitions whose time is over, and puts every definition in effect whose ids are
   * free.
   */
  void resolve(long now) {
    for (IdClaim claim : removals.takeDue(now)) {
      remove(claim);
    }
    // Each round puts at least one more claim in effect permanently, so the loop terminates.
    boolean progress = true;
    while (progress) {
      progress = false;
      for (IdClaim claim : List.copyOf(bySequence.values())) {
        if (!removals.isDelayed(claim) && !claim.satisfied() && conflict(claim) == null) {
          activate(claim);
          progress = true;
        }
      }
    }
  }

  private @Nullable Conflict conflict(IdClaim claim) {
    for (DeclaredId id : claim.wanted.ids()) {
      IdClaim holder = holders.get(id);
      if (holder != null && holder != claim && !removals.isDelayed(holder)) {
        return new Conflict(claim, id, holder.path);
      }
    }
    return null;
  }

  private void activate(IdClaim claim) {
    release(claim);
    claim.inEffect = claim.wanted;
    changed = true;
    for (DeclaredId id : claim.wanted.ids()) {
      IdClaim holder = holders.get(id);
      if (holder != null) {
        yieldTo(holder, id);
      }
      holders.put(id, claim);
    }
  }

  /**
   * A lingering claim gives up an id that another definition declares: its own id, or that of a
   * check inside it.
   */
  private void yieldTo(IdClaim lingering, DeclaredId id) {
    if (lingering.inEffect instanceof IdClaim.ServiceItem service && !lingering.id.equals(id)) {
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

  /** All claims that wait for an id, the earliest first. */
  List<Conflict> conflicts() {
    List<Conflict> conflicts = new ArrayList<>();
    for (IdClaim claim : bySequence.values()) {
      Conflict conflict = removals.isDelayed(claim) || claim.satisfied() ? null : conflict(claim);
      if (conflict != null) {
        conflicts.add(conflict);
      }
    }
    return conflicts;
  }

  /** Whether any definition of this file is in effect. */
  boolean holdsAny(String path) {
    return byPath.getOrDefault(path, Map.of()).values().stream()
        .anyMatch(it -> it.inEffect != null);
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
