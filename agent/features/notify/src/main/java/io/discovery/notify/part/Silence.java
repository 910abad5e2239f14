package io.discovery.notify.part;

import io.discovery.catalog.values.FoldedNames;
import java.util.Locale;

/**
 * A period in which failures of a service or machine cause no message. It has no effect on DNS.
 *
 * @param fromMillis its start, ms since the epoch
 * @param untilMillis its end
 */
public record Silence(
    Target target, String author, String reason, long fromMillis, long untilMillis) {
  /** What a name stands for. The names of the constants are stored. */
  public enum Kind {
    SERVICE,
    NODE;

    /** Its name in routes and options. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A service or machine, which need not exist yet. Its name is folded. */
  public record Target(Kind kind, String name) {
    public Target {
      name = FoldedNames.fold(name);
    }

    /** {@code service/web}. */
    public String path() {
      return kind.label() + "/" + name;
    }
  }

  public boolean isActive(long now) {
    return fromMillis <= now && now < untilMillis;
  }

  /** A silence of the same target is replaced if both are active, or if they start together. */
  boolean replaces(Silence other, long now) {
    return target.equals(other.target)
        && (fromMillis == other.fromMillis || (isActive(now) && other.isActive(now)));
  }
}
