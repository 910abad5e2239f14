package io.discovery.catalog.change;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;

/** Changes sessions and their keys for one command. Used by one thread, for one command. */
public final class SessionChange {
  private final Snapshot at;
  private final Set<Topic> topics = new HashSet<>();
  private final List<String> ended = new ArrayList<>();
  private Sessions sessions;
  private KvStore kv;
  private LockDelays delays;

  /**
   * @param at the state at the index and time of the command, with the registry after it
   */
  public SessionChange(Snapshot at) {
    this.at = at;
    this.sessions = at.sessions();
    this.kv = at.kv();
    this.delays = at.lockDelays();
  }

  public Snapshot finish() {
    return topics.isEmpty() ? at : at.with(kv, sessions, delays);
  }

  public Set<Topic> topics() {
    return topics;
  }

  /** The ids of the sessions that have ended. */
  public List<String> ended() {
    return ended;
  }

  public Command.Result create(Session session) {
    String refusal = refusal(session);
    if (refusal != null) {
      return new Command.Result.Refused(refusal);
    }
    sessions = sessions.plus(new Versioned<>(session, at.index(), at.index()));
    touch(session);
    return Command.Result.DONE;
  }

  private @Nullable String refusal(Session session) {
    if (sessions.find(session.id()) != null) {
      return "session id \"" + session.id() + "\" is in use; try again with a new id";
    }
    if (sessions.all().size() >= Sessions.MAX_SESSIONS) {
      return "too many sessions: "
          + Sessions.MAX_SESSIONS
          + " exist; destroy unused sessions, and give new ones a TTL";
    }
    NodeEntry node = at.registry().findNode(session.node());
    if (node == null) {
      return "Missing node registration: there is no node \""
          + session.node()
          + "\"; register it first";
    }
    for (String id : session.boundTo()) {
      Versioned<Check> check = node.checks().get(id);
      if (check == null) {
        return "Missing check '" + id + "' registration: register it on the session's node first";
      }
      if (check.value().status() == CheckStatus.CRITICAL) {
        return "Check '"
            + id
            + "' is in critical state: the session was not created, because it would end at once";
      }
    }
    return null;
  }

  public Command.Result destroy(String id) {
    Versioned<Session> session = sessions.find(id);
    if (session != null) {
      end(session.value());
    }
    return Command.Result.DONE;
  }

  public Command.Result expire(Command.SessionExpire c) {
    Versioned<Session> session = sessions.find(c.session());
    boolean replaced = session != null && session.createIndex() != c.created();
    return replaced || c.termStart() != at.termStart()
        ? Command.Result.CONFLICT
        : destroy(c.session());
  }

  /** Ends sessions on changed nodes if their node or one of their checks is gone or critical. */
  public void endInvalid(Set<Topic> changed) {
    for (Topic topic : changed) {
      if (topic instanceof Topic.OfNode node) {
        Sessions.OnNode on = sessions.onNodes().get(node.name());
        if (on != null) {
          invalid(on, at.registry().findNode(node.name())).forEach(this::destroy);
        }
      }
    }
  }

  /**
   * Ends all such sessions, and releases keys of sessions that do not exist. Used after a restore,
   * whose state may be inconsistent.
   */
  public void endAllInvalid() {
    sessions
        .onNodes()
        .forEach((node, on) -> invalid(on, at.registry().findNode(node)).forEach(this::destroy));
    for (String session : kv.held().keySet()) {
      if (sessions.find(session) == null) {
        for (String key : kv.heldBy(session)) {
          release(key);
          topics.add(new Topic.Key(key));
        }
      }
    }
  }

  public void endAll() {
    sessions.all().keySet().forEach(this::destroy);
  }

  private static Set<String> invalid(Sessions.OnNode on, @Nullable NodeEntry node) {
    if (node == null) {
      return on.ids();
    }
    Set<String> found = new TreeSet<>();
    for (Map.Entry<String, PSortedSet<String>> bound : on.boundTo().entrySet()) {
      Versioned<Check> check = node.checks().get(bound.getKey());
      if (check == null || check.value().status() == CheckStatus.CRITICAL) {
        found.addAll(bound.getValue());
      }
    }
    return found;
  }

  private void end(Session session) {
    List<String> held = kv.heldBy(session.id());
    switch (session.behavior()) {
      case RELEASE -> held.forEach(this::release);
      case DELETE -> {
        if (!held.isEmpty()) {
          kv = kv.minus(held, at.index());
        }
      }
    }
    long delay = session.lockDelayMillis();
    for (String key : held) {
      topics.add(new Topic.Key(key));
      if (delay > 0) {
        delays = delays.plus(key, at.clusterTime() + delay);
      }
    }
    sessions = sessions.minus(session, at.index());
    ended.add(session.id());
    touch(session);
  }

  private void release(String key) {
    Versioned<KvEntry> entry = Invariant.present(kv.find(key), "key that a session holds");
    kv = kv.plus(new Versioned<>(entry.value().withSession(""), entry.createIndex(), at.index()));
  }

  private void touch(Session session) {
    topics.add(new Topic.AllSessions());
    topics.add(new Topic.SessionsOf(session.node()));
    topics.add(new Topic.OfSession(session.id()));
  }
}
