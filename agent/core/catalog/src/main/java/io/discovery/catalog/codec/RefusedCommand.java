package io.discovery.catalog.codec;

/** A command that was decoded but must not be appended to the log; the message gives the reason. */
public final class RefusedCommand extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  RefusedCommand(String why) {
    super(why);
  }
}
