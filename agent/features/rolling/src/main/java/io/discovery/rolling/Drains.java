package io.discovery.rolling;

import io.discovery.catalog.registry.Check;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.rolling.core.Order;
import io.discovery.runtime.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Drains the instances of turns as {@code discovery drain} does, and gives them back as an operator
 * had left them. Belongs to the {@link TurnLoop}.
 */
final class Drains {
  private final LocalAgent local;
  private final Map<String, Intervention> replaced = new TreeMap<>();

  Drains(LocalAgent local, List<Intervention> stored) {
    this.local = local;
    stored.forEach(each -> replaced.put(each.key().serviceId(), each));
  }

  /** Notes the weights of operators that these drains will replace; returns all that are noted. */
  List<Intervention> replacedBy(Map<String, Order> wanted) {
    weights()
        .forEach((id, weight) -> {
          if (wanted.containsKey(id) && !isOurs(weight) && weight.weight() > 0) {
            replaced.put(id, weight);
          }
        });
    return List.copyOf(replaced.values());
  }

  /**
   * Begins and ends drains.
   *
   * @param now ms since the epoch
   * @return completes when the catalog has the changes, as far as that can be awaited
   */
  CompletableFuture<?> set(Map<String, Order> wanted, long now) {
    Map<String, Intervention> weights = weights();
    List<CompletionStage<?>> changes = new ArrayList<>();
    wanted.forEach((id, order) -> {
      Intervention old = weights.get(id);
      if ((old == null || old.weight() > 0) && local.view().services().containsKey(id)) {
        Intervention.Key key = new Intervention.Key(Intervention.Kind.WEIGHT, id);
        String reason = order.what() + " by " + order.author();
        changes.add(
            local.intervene(
                new Intervention(key, 0, reason, Check.TURN_AUTHOR, now, Intervention.NO_EXPIRY)));
      }
    });
    weights.forEach((id, weight) -> {
      if (isOurs(weight) && !wanted.containsKey(id)) {
        changes.add(undrain(weight.key(), now));
      }
    });
    replaced.keySet().retainAll(wanted.keySet());
    return Stages.all(changes.stream());
  }

  private CompletionStage<?> undrain(Intervention.Key key, long now) {
    Intervention old = replaced.get(key.serviceId());
    return old == null || old.until() <= now
        ? local.endIntervention(key)
        : local.intervene(
            new Intervention(key, old.weight(), old.reason(), old.author(), now, old.until()));
  }

  private static boolean isOurs(Intervention weight) {
    return weight.author().equals(Check.TURN_AUTHOR);
  }

  private Map<String, Intervention> weights() {
    return local.view().interventions().stream()
        .filter(each -> each.key().kind() == Intervention.Kind.WEIGHT)
        .collect(Collectors.toMap(each -> each.key().serviceId(), each -> each));
  }
}
