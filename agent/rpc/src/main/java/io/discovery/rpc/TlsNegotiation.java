package io.discovery.rpc;

import io.discovery.rpc.wire.TlsOffer;

/**
 * The dialer's side of {@code tls.internal_rpc.negotiate}. It offers its certificate in a plain
 * hello, and connects again with TLS if the server asks for that. If the handshake fails, the
 * server decides whether a plain connection will do. Used by the event loop.
 */
final class TlsNegotiation {
  private enum Step {
    OFFER,
    TLS,
    FALLBACK
  }

  private final boolean enabled;
  private Step step = Step.OFFER;
  private String failure = "";

  TlsNegotiation(boolean enabled) {
    this.enabled = enabled;
  }

  /** Whether the current attempt uses TLS because the server has asked for it. */
  boolean usesTls() {
    return step == Step.TLS;
  }

  /** Returns the offer in the hello of the current attempt. */
  TlsOffer offer() {
    return switch (step) {
      case OFFER -> enabled ? TlsOffer.TLS_OFFER_AVAILABLE : TlsOffer.TLS_OFFER_NONE;
      case TLS -> TlsOffer.TLS_OFFER_NONE;
      case FALLBACK -> TlsOffer.TLS_OFFER_FAILED;
    };
  }

  /** The server has asked for TLS. Returns whether another attempt follows at once. */
  boolean requested() {
    if (!enabled || step != Step.OFFER) {
      return false;
    }
    step = Step.TLS;
    return true;
  }

  /** The attempt has failed without an answer. Returns whether another one follows at once. */
  boolean failed(String why) {
    if (step != Step.TLS) {
      return false;
    }
    step = Step.FALLBACK;
    failure = " (TLS has failed: " + why + ")";
    return true;
  }

  /** Ends the negotiation. Returns a remark on a failed handshake, or an empty text. */
  String end() {
    String remark = failure;
    step = Step.OFFER;
    failure = "";
    return remark;
  }
}
