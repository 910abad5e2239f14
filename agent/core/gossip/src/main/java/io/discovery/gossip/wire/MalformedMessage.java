package io.discovery.gossip.wire;

/** A received message cannot be decoded. The exception's message gives the reason for operators. */
public final class MalformedMessage extends Exception {
  private static final long serialVersionUID = 1;

  MalformedMessage(String why) {
    // Any host can cause many of these exceptions, so they have no stack trace.
    super(why, null, false, false);
  }
}
