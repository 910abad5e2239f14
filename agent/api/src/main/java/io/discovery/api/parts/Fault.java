package io.discovery.api.parts;

import io.discovery.catalog.alerts.Risk;
import java.time.Duration;
import java.util.List;

/**
 * The result of one look for something that becomes a {@link Risk} if it lasts. Everyone who may
 * read checks sees the names and the text.
 *
 * @param delay for how long an object must be broken without interruption
 * @param names the objects that are broken now; empty if all is well
 * @param text effect and remedy, the same at each look
 */
public record Fault(Risk risk, Duration delay, List<String> names, String text) {
  /** Outlasts a reboot, a Puppet run and a short outage of another system. */
  public static final Duration USUAL_DELAY = Duration.ofMinutes(5);

  public Fault {
    names = List.copyOf(names);
  }

  /** For a risk that names no objects. */
  public static Fault of(Risk risk, Duration delay, boolean broken, String text) {
    return new Fault(risk, delay, broken ? List.of(risk.label()) : List.of(), text);
  }
}
