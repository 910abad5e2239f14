package io.discovery.templates;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.templates.Source.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One of many services.
 *
 * @param name in lower case
 * @param first its first matching instance, healthy or not, which supplies tags and metadata
 */
record Pool(String name, Member first, List<Member> members) {
  private static final Pattern WELL_NAMED =
      Pattern.compile("(?!.*\\.\\.)[a-z0-9][a-z0-9_.-]{0,58}");

  /** The services of a source, by name. */
  static SortedMap<String, Pool> of(Source.Found found) {
    SortedMap<String, Pool> pools = new TreeMap<>();
    for (Member each : found.services()) {
      pools.computeIfAbsent(
          FoldedNames.fold(each.service()), name -> new Pool(name, each, new ArrayList<>()));
    }
    Pool last = null;
    for (Member each : found.members()) {
      // The instances of a service follow each other.
      if (last == null || !last.name.equals(each.service())) {
        last =
            pools.computeIfAbsent(
                FoldedNames.fold(each.service()), name -> new Pool(name, each, new ArrayList<>()));
      }
      last.members().add(each);
    }
    return pools;
  }

  /** The services whose names any consumer accepts. Adds a sentence for each of the others. */
  static List<Pool> wellNamed(Source.Found found, Collection<String> omitted) {
    List<Pool> kept = new ArrayList<>();
    for (Pool each : of(found).values()) {
      if (WELL_NAMED.matcher(each.name).matches()) {
        kept.add(each);
      } else {
        omitted.add(
            ("the service %s is left out: a name must begin with a letter or digit, have"
                    + " at most 59 letters, digits, \"_\", \".\" or \"-\", and not contain \"..\"")
                .formatted(Escape.WORD.apply(each.name)));
      }
    }
    return kept;
  }
}
