package io.discovery.rolling.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the shell sees of this machine. Times are monotonic, ns. */
public interface Observations {
  /** The health of an instance, or of {@link InstanceHealth#NODE}; null if it is not declared. */
  @Nullable InstanceHealth health(String id);

  /** The ids of the instances that pass their checks, and have not failed them recently. */
  default List<String> stable() {
    return List.of();
  }

  /**
   * The latest attempt of other machines to connect to an instance; null until one has ended that
   * began at that time or later. The shell makes attempts only while it is asked for them.
   */
  default @Nullable Connections connections(String id, long from) {
    return Connections.NONE;
  }
}
