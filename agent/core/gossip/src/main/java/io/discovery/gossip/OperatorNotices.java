package io.discovery.gossip;

import java.util.LinkedHashMap;
import java.util.Map;

/** Reports messages to the operator, each at most once in ten minutes. */
final class OperatorNotices {
  /** A message is repeated only after this time, ns. */
  private static final long REPEAT_NANOS = 600_000_000_000L;

  /** Number of messages that are remembered. */
  private static final int MAX_MESSAGES = 64;

  private final Effects effects;
  private final Map<String, Long> reportedAt =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_MESSAGES;
        }
      };

  OperatorNotices(Effects effects) {
    this.effects = effects;
  }

  void report(long now, boolean warning, String text) {
    Long before = reportedAt.get(text);
    if (before == null || now >= before + REPEAT_NANOS) {
      reportedAt.put(text, now);
      effects.report(new Output.Event.Noticed(warning, text));
    }
  }
}
