package io.discovery.dns;

/** How a query arrives and its answer is sent, which limits the length of the answer. */
public enum Transport {
  /** One datagram each way. */
  UDP,
  /** A stream with two bytes of length before each message (RFC 7766 §8). */
  TCP
}
