package io.discovery.rpc;

import io.discovery.catalog.refusal.RefusalCode;

/** An invalid call whose cause the caller must know; see {@link Reply#invalid}. */
public final class RefusedCall extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final RefusalCode code;

  public RefusedCall(RefusalCode code, String why) {
    super(why);
    this.code = code;
  }

  RefusalCode code() {
    return code;
  }
}
