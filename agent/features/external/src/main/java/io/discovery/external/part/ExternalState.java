package io.discovery.external.part;

import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.external.part.ExternalCommands.Intervene;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The services on machines without an agent, and who checks them. Their instances and results are
 * in the {@link Registry}, like all others.
 *
 * @param entries by {@link ExternalService#key()}
 * @param runners the machines that have an assignment, by folded name
 * @param interventions by node and id of their check
 * @param index last change of a declaration, an assignment or an intervention
 */
public record ExternalState(
    PSortedMap<String, Entry> entries,
    PSortedMap<String, Runner> runners,
    PSortedMap<String, Intervene> interventions,
    long index)
    implements Part.State {
  public static final ExternalState EMPTY =
      new ExternalState(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0);

  /** Most services and registered checks: a runner reads all of its own in one answer. */
  public static final int MAX_ENTRIES = 4096;

  /** Longest definition of one service, characters. */
  public static final int MAX_DEFINITION = 32 << 10;

  /** A declaration ends once it has about so many characters; the next one has the rest. */
  private static final int DECLARATION_SIZE = 128 << 10;

  private static final int ENTRY_SIZE = 512;

  /**
   * One service.
   *
   * @param declaredBy the digest that each server has declared last
   * @param suspected the checks that the runner finds critical, so that the confirmer decides
   */
  public record Entry(
      ExternalService service,
      PSortedMap<String, String> declaredBy,
      String runner,
      String confirmer,
      PSortedSet<String> suspected) {
    Entry assigned(String toRun, String toConfirm) {
      return new Entry(service, declaredBy, toRun, toConfirm, TreePSet.empty());
    }

    Entry declaredBy(PSortedMap<String, String> servers) {
      return new Entry(service, servers, runner, confirmer, suspected);
    }

    Entry suspected(PSortedSet<String> checks) {
      return new Entry(service, declaredBy, runner, confirmer, checks);
    }
  }

  /**
   * A machine that runs checks.
   *
   * @param index last change of what it has to run
   * @param version that index, or that of its last report
   */
  public record Runner(long index, long version) {}

  /** The topic of the declarations, their runners and their interventions. */
  public record Externals() implements Topic.OfPart {
    @Override
    public long indexIn(Snapshot snapshot) {
      return in(snapshot).index();
    }
  }

  /** The topic of the checks that one node has to run. */
  public record RunnerOf(String node) implements Topic.OfPart {
    public RunnerOf {
      node = FoldedNames.fold(node);
    }

    @Override
    public long indexIn(Snapshot snapshot) {
      return in(snapshot).runner(node).index();
    }
  }

  /** The runner on that node, also if it has no assignment. */
  public Runner runner(String node) {
    return runners.getOrDefault(FoldedNames.fold(node), new Runner(index, index));
  }

  /** The declared services of a node, without registered checks. */
  public List<Entry> servicesOn(String node) {
    return on(entries, node).values().stream()
        .filter(each -> each.service().service() != null)
        .toList();
  }

  static <T> SortedMap<String, T> on(PSortedMap<String, T> all, String node) {
    return all.subMap(ExternalService.key(node, ""), FoldedNames.fold(node) + "\n");
  }

  /** Whether an agent has the node. It then decides alone what is registered there. */
  public static boolean hasAgent(Registry registry, String node) {
    NodeEntry found = registry.findNode(node);
    return found != null && found.checks().containsKey(Check.SERF_HEALTH);
  }

  /**
   * The next part of the difference between what a server has declared and what it has now.
   *
   * @param isBroken whether the declarations of a file stay as they are
   */
  public ExternalCommands.Declare difference(
      String server, Collection<ExternalService> own, Predicate<String> isBroken) {
    String name = FoldedNames.fold(server);
    List<ExternalService> changed = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    long size = 0;
    int room = MAX_ENTRIES - entries.size();
    for (ExternalService each : own) {
      keys.add(each.key());
      Entry old = entries.get(each.key());
      boolean differs =
          old == null ? room-- > 0 : !each.digest().equals(old.declaredBy().get(name));
      if (differs && size < DECLARATION_SIZE) {
        changed.add(each);
        size += ENTRY_SIZE + ExternalCodec.encode(each).getSerializedSize();
      }
    }
    List<String> withdrawn =
        entries.entrySet().stream()
            .filter(each -> each.getValue().declaredBy().containsKey(name))
            .filter(each ->
                !keys.contains(each.getKey()) && !isBroken.test(each.getValue().service().file()))
            .map(Map.Entry::getKey)
            .limit(DECLARATION_SIZE / ENTRY_SIZE)
            .toList();
    return new ExternalCommands.Declare(name, changed, withdrawn);
  }

  /** The same after a restore at that index; the leader assigns the checks anew. */
  public ExternalState restored(long at) {
    PSortedMap<String, Entry> unassigned = entries;
    for (Map.Entry<String, Entry> each : entries.entrySet()) {
      unassigned = unassigned.plus(each.getKey(), each.getValue().assigned("", ""));
    }
    return new ExternalState(unassigned, TreePMap.empty(), interventions, at);
  }

  ExternalState plus(Entry entry) {
    return new ExternalState(
        entries.plus(entry.service().key(), entry), runners, interventions, index);
  }

  ExternalState minus(String key) {
    return new ExternalState(entries.minus(key), runners, interventions, index);
  }

  ExternalState withRunners(PSortedMap<String, Runner> others) {
    return new ExternalState(entries, others, interventions, index);
  }

  ExternalState withInterventions(PSortedMap<String, Intervene> others) {
    return new ExternalState(entries, runners, others, index);
  }

  public ExternalState at(long changed) {
    return new ExternalState(entries, runners, interventions, changed);
  }

  /** The state in a snapshot. */
  public static ExternalState in(Snapshot snapshot) {
    return snapshot.parts().find(ExternalState.class, EMPTY);
  }
}
