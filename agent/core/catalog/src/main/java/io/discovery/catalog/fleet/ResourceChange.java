package io.discovery.catalog.fleet;

/**
 * A resource that a run has affected, without any of its values.
 *
 * @param name such as {@code Service[nginx]}; {@code Exec[...]} if the title may be secret
 * @param path the classes that contain it
 */
public record ResourceChange(String name, String path, Effect effect) {
  /** What happened to it. */
  public enum Effect {
    CHANGED,
    FAILED,
    /** Left out of sync, by the guard or by noop. */
    HELD
  }

  public ResourceChange {
    name = ReportedText.of(name);
    path = ReportedText.of(path);
  }
}
