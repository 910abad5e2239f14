package io.discovery.watches;

import java.io.IOException;

/** A handler has failed. The message has no secret, and no text of the program or the server. */
public final class HandlerFailure extends IOException {
  private static final long serialVersionUID = 1L;

  private final String output;

  HandlerFailure(String why, String output) {
    super(why);
    this.output = output;
  }

  /** What a program has printed, without its arguments; for the log, not for the API. */
  public String output() {
    return output;
  }
}
