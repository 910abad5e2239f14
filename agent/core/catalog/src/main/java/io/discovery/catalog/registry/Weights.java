package io.discovery.catalog.registry;

/**
 * SRV weights (RFC 2782) of an instance.
 *
 * @param passing weight while all its checks pass
 * @param warning weight while its worst check has the status warning
 */
public record Weights(int passing, int warning) {
  public static final Weights DEFAULT = new Weights(1, 1);

  /** The weights while an operator has set this one. */
  public Weights overridden(int weight) {
    return new Weights(weight, Math.min(weight, warning));
  }
}
