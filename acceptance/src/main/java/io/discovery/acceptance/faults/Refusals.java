package io.discovery.acceptance.faults;

import io.discovery.acceptance.Http;

/** Interprets answers that are not a success. */
final class Refusals {
  /** The texts of Consul's errors. */
  static final String NO_LEADER = "No cluster leader";

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int INSUFFICIENT_STORAGE = 507;

  private Refusals() {}

  /** Returns whether the request was not executed and never will be. */
  static boolean isDefinite(Http.Reply reply) {
    return reply.body().equals(NO_LEADER)
        || reply.status() == TOO_MANY_REQUESTS
        || reply.status() == INSUFFICIENT_STORAGE;
  }
}
