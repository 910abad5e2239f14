package io.discovery.raft;

/**
 * The cluster uses a feature level that this program does not support. It would apply entries of
 * that level wrongly, so it stops before the first of them.
 */
public final class UnsupportedFeatureLevel extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  UnsupportedFeatureLevel(int level, int supported) {
    super(
        "the cluster is at feature level %d, but this version of discovery supports levels up to %d,"
                .formatted(level, supported)
            + " so this server stops; its data is undamaged; upgrade discovery on this server");
  }
}
