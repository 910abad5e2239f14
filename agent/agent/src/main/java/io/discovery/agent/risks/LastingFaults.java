package io.discovery.agent.risks;

import io.discovery.api.parts.Fault;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.refusal.ReleasedTexts;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Turns each {@link Fault} that has lasted into the text of its risk. Belongs to one thread. */
public final class LastingFaults {
  /** A risk about which nothing is known stays this long, such as until the first snapshot. */
  static final Duration MAX_UNKNOWN = Duration.ofMinutes(10);

  private final Map<Risk, Lasting> lasting = new EnumMap<>(Risk.class);
  private final Map<Risk, String> texts = new EnumMap<>(Risk.class);
  private final Map<Risk, String> objects = new EnumMap<>(Risk.class);
  private final Map<Risk, Long> knownAt = new EnumMap<>(Risk.class);

  /**
   * @param reported the texts from before the agent's start. If their delay began anew, a restart
   *     would be announced as a recovery
   */
  public LastingFaults(Map<Risk, String> reported) {
    texts.putAll(reported);
  }

  /**
   * Returns the text of each risk that was ever looked for; it is empty if there is no such risk.
   *
   * @param now ns
   */
  public Map<Risk, String> step(long now, List<Fault> found) {
    for (Fault each : found) {
      texts.put(each.risk(), text(now, each));
      knownAt.put(each.risk(), now);
    }
    texts.replaceAll((risk, text) ->
        now - knownAt.computeIfAbsent(risk, _ -> now) < MAX_UNKNOWN.toNanos() ? text : "");
    return Map.copyOf(texts);
  }

  private String text(long now, Fault fault) {
    Risk risk = fault.risk();
    long delay = fault.delay().toNanos();
    boolean resumes = !lasting.containsKey(risk) && texts.containsKey(risk);
    Lasting seen = lasting.computeIfAbsent(risk, _ -> new Lasting());
    List<String> names =
        resumes ? seen.step(now - delay, fault.names(), 0) : seen.step(now, fault.names(), delay);
    if (names.isEmpty()) {
      return "";
    }
    if (!risk.namesObjects()) {
      return fault.text();
    }
    objects.put(risk, ServerRisks.named(names));
    return objects.get(risk) + ReleasedTexts.AFTER_NAMES + fault.text();
  }

  /** For each risk that names objects, those of its last text since the agent's start. */
  public Map<Risk, String> names() {
    return Map.copyOf(objects);
  }
}
