package io.discovery.raft;

import io.discovery.raft.persistent.Entry;
import java.util.List;
import java.util.UUID;

/** The follower's side of log replication (Raft paper §5.3). */
final class AppendHandler {
  private AppendHandler() {}

  /** Checks that the logs match at the previous entry, then stores the new entries. */
  static void append(ServerState server, Message.Append m) {
    if (server.rules.isBelowCommitIndex(m.prevIndex(), server.commitIndex)) {
      // Committed entries are the same on all servers.
      acknowledge(server, m.from(), server.commitIndex);
      return;
    }
    if (m.prevIndex() > server.log.lastIndex() || server.log.term(m.prevIndex()) != m.prevTerm()) {
      Message.Heartbeat last = server.lastHeartbeat;
      if (last != null && last.term() == m.term() && m.prevIndex() <= last.commit()) {
        server.durable.lostEntries();
      } else {
        refuse(server, m);
      }
      return;
    }
    List<Entry> entries = m.entries();
    int known = 0;
    while (known < entries.size()
        && server.log.term(entries.get(known).index()) == entries.get(known).term()) {
      known++;
    }
    if (known < entries.size()) {
      List<Entry> more = entries.subList(known, entries.size());
      long last = more.getFirst().index() - 1;
      if (last < server.log.lastIndex()) {
        if (server.durable.isOutstanding()) {
          return;
        }
        server.truncateAfter(last);
      }
      server.append(more);
    }
    long match = m.prevIndex() + entries.size();
    long committedBefore = server.commitIndex;
    server.commit(server.rules.commitInAppend(m.commit(), match));
    // An entry of this term came from this leader, and was acknowledged then. If that answer was
    // lost, the leader asks again after a heartbeat, with a commit index that is no longer new.
    boolean onlyCommits =
        entries.isEmpty() && m.prevTerm() == m.term() && server.commitIndex > committedBefore;
    if (!onlyCommits) {
      acknowledge(server, m.from(), match);
    }
    if (m.commit() <= match) {
      server.durable.matchesLeaderUpTo(m.commit());
    }
  }

  /** Acknowledges entries once they are durable, because the leader counts them as durable. */
  static void acknowledge(ServerState server, UUID leader, long match) {
    Message reply = new Message.Appended(server.self, leader, server.term(), match);
    if (server.rules.mayAcknowledge(match, server.durable.index)) {
      server.send(reply);
    } else {
      server.durable.sendWhenDurable(match, reply);
    }
  }

  /**
   * Refuses the entries, and returns the last index at which the logs may match (paper §5.3, end).
   */
  private static void refuse(ServerState server, Message.Append m) {
    long hint = server.log.lastNotAfter(m.prevIndex(), m.prevTerm());
    server.send(
        new Message.AppendRefused(
            server.self, m.from(), server.term(), m.prevIndex(), hint, server.log.term(hint)));
  }

  /**
   * Handles a heartbeat. Its commit index is not beyond what the leader knows to be in this log.
   * While a snapshot replaces the log, the server only answers.
   */
  static void heartbeat(ServerState server, Message.Heartbeat m) {
    Message reply =
        new Message.HeartbeatReply(
            server.self, m.from(), server.term(), m.round(), server.settings.features());
    boolean finishing = server.snapshotReceiver.isFinishing();
    if (!finishing && m.commit() > server.log.lastIndex()) {
      server.durable.lostEntries();
      return;
    }
    server.lastHeartbeat = m;
    // A reverted disk may hold entries that were replaced. Only an entry of this leader rules that
    // out.
    if (!finishing && server.log.lastTerm() == m.term()) {
      server.commit(m.commit());
      server.durable.matchesLeaderUpTo(m.commit());
    }
    if (server.durable.hasStoredState()) {
      server.send(reply);
    } else if (!finishing) {
      // The leader's lease may depend on this answer, so a restarted server must know that it has
      // given one.
      server.durable.requestTerm();
      server.durable.sendWhenAllDurable(reply);
    }
  }
}
