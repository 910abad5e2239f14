package io.discovery.watches;

import io.discovery.config.schema.DeclarationKind;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.InEffect;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines which watches of all files are in effect. Each watch is checked separately. If one is
 * refused, the previous watch at the same place of the file stays in effect, and all others take
 * effect.
 */
final class WatchFiles implements DeclarationKind<WatchFiles.Placed, Set<Watch>> {
  /**
   * A watch in a file.
   *
   * @param place such as {@code watches[0]}
   * @param outdated whether the present watch at that place is refused
   */
  record Placed(String place, Watch watch, boolean outdated) {}

  @Override
  public Reading<Placed> read(
      String path, Value.Obj top, DefinitionPermissions trust, List<Placed> lastGood) {
    if (!top.has(WatchKeys.KEY)) {
      return new Reading<>(true, List.of(), List.of());
    }
    SortedMap<String, Placed> byPlace = new TreeMap<>();
    List<Problem> problems = new ArrayList<>();
    for (WatchKeys.Entry entry : WatchKeys.readAll(path, top, trust)) {
      problems.addAll(entry.problems());
      if (entry.watch().isPresent()) {
        byPlace.put(entry.place(), new Placed(entry.place(), entry.watch().get(), false));
        continue;
      }
      // If the list is refused as a whole, the watches at all places stay in effect.
      for (Placed last : lastGood) {
        if (last.place().equals(entry.place()) || entry.place().equals(WatchKeys.KEY)) {
          byPlace.put(last.place(), new Placed(last.place(), last.watch(), true));
        }
      }
    }
    return new Reading<>(true, List.copyOf(byPlace.values()), problems);
  }

  @Override
  public boolean replaces(Placed declared, Placed removed) {
    return declared.watch().equals(removed.watch());
  }

  @Override
  public Combined<Set<Watch>> combine(List<OfFile<Placed>> files) {
    Set<Watch> all = new LinkedHashSet<>();
    files.forEach(file -> file.items().forEach(each -> all.add(each.watch())));
    return new Combined<>(all, List.of());
  }

  @Override
  public Optional<InEffect> kept(OfFile<Placed> file) {
    if (file.items().isEmpty()) {
      return Optional.of(InEffect.NONE);
    }
    boolean outdated =
        file.status() != Status.ACCEPTED || file.items().stream().anyMatch(Placed::outdated);
    return Optional.of(outdated ? InEffect.LAST_GOOD : InEffect.REST);
  }

  @Override
  public String subject() {
    return "watch";
  }
}
