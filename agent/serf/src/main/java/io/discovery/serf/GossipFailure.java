package io.discovery.serf;

/** A request to the members failed. The message gives the reason and the remedy. */
public final class GossipFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean busy;

  GossipFailure(String why) {
    this(why, false);
  }

  private GossipFailure(String why, boolean busy) {
    super(why);
    this.busy = busy;
  }

  /** Refuses a request because too many are in progress. */
  static GossipFailure ofBusy() {
    return new GossipFailure("too many requests are in progress; try again", true);
  }

  /** Whether the request may succeed a moment later. */
  public boolean busy() {
    return busy;
  }
}
