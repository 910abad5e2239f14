package io.discovery.gossip;

import io.discovery.gossip.message.SerfMessage;
import org.jspecify.annotations.Nullable;

/** Answers internal queries, which members send to each other and which users do not see. */
interface InternalQueryHandler {
  /** Prefix of the names of internal queries. */
  String PREFIX = "_serf_";

  /** Returns the answer, or null if there is none. */
  byte @Nullable [] answer(SerfMessage.Query query);
}
