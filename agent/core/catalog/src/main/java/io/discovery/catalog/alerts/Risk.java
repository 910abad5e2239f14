package io.discovery.catalog.alerts;

import java.util.Locale;

/**
 * A fault of discovery itself that may make DNS wrong. While an agent sees one, it has a check with
 * a warning for it. The checks have a service of their own, because a check of the node would take
 * its other services out of {@code ?passing}.
 */
public enum Risk {
  CERTIFICATES("certificates expire"),
  CONFIGURATION("a change of the configuration was undone"),
  DESCRIPTORS("an agent has run out of file descriptors"),
  DUPLICATE("two machines have the same node name"),
  GOSSIP("gossip is blocked"),
  LAG("a server does not keep up"),
  QUOTA("the state is nearly full"),
  SILENT("agents do not reach the servers"),
  THREADS("an agent cannot start threads or programs");

  /** The service of the checks. */
  public static final String SERVICE = "discovery-risks";

  private final String summary;

  Risk(String summary) {
    this.summary = summary;
  }

  /** A clause for the subject of a message. */
  public String summary() {
    return summary;
  }

  /** Its name in metrics and incidents. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String checkId() {
    return SERVICE + ":" + label();
  }
}
