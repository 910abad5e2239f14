package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.StreamMessage;
import java.util.HashMap;
import java.util.Map;

/** Streams that this member has opened and that are not answered yet. */
final class PendingStreams {
  /** Limit of open streams; probes and push/pulls need a handful. */
  private static final int MAX_STREAMS = 128;

  private final SwimContext context;
  private final Map<Long, Reply> open = new HashMap<>();
  private long ids;

  PendingStreams(SwimContext context) {
    this.context = context;
  }

  /** Receives the result of a stream. */
  interface Reply {
    void answered(StreamMessage message);

    void unanswered(String why);
  }

  /** Opens a stream. Returns false if too many are open. */
  boolean open(Endpoint to, StreamMessage message, long until, Reply reply) {
    if (open.size() >= MAX_STREAMS) {
      return false;
    }
    long id = ids++;
    open.put(id, reply);
    context.outbox.call(id, to, message, until + context.missed);
    return true;
  }

  void answered(long id, StreamMessage message) {
    Reply reply = open.remove(id);
    if (reply != null) {
      reply.answered(message);
    }
  }

  void unanswered(long id, String why) {
    Reply reply = open.remove(id);
    if (reply != null) {
      reply.unanswered(why);
    }
  }
}
