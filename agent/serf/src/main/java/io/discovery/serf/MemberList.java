package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The member list. The gossip thread writes it, and any thread may read it. */
final class MemberList {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  private final SortedMap<String, Member> members = new TreeMap<>();
  private volatile List<Member> published = List.of();
  private boolean changed;

  /** Applies a change. Readers see it after {@link #publish}. */
  void apply(Output.Event.Changed event) {
    changed = true;
    Member member = event.member();
    if (event.change() == Output.Event.Change.REAPED) {
      members.remove(member.name());
    } else {
      members.put(member.name(), member);
    }
    System.Logger.Level level =
        switch (event.change()) {
          case JOINED, LEFT, REAPED -> System.Logger.Level.INFO;
          case FAILED -> System.Logger.Level.WARNING;
          case UPDATED, SUSPECTED, CLEARED, LEAVING -> System.Logger.Level.DEBUG;
        };
    LOG.log(
        level,
        () ->
            "member %s address=%s %s"
                .formatted(member.name(), member.endpoint(), text(event.change())));
  }

  private static String text(Output.Event.Change change) {
    return switch (change) {
      case JOINED -> "joined";
      case UPDATED -> "changed its tags or address";
      case SUSPECTED -> "does not answer";
      case CLEARED -> "answers again";
      case LEAVING -> "is leaving";
      case LEFT -> "left";
      case FAILED -> "failed: no member reaches it";
      case REAPED -> "was removed";
    };
  }

  /** Removes all members. */
  void clear() {
    members.clear();
    changed = true;
  }

  /** Publishes the current list to readers. Returns whether it changed. */
  boolean publish() {
    if (!changed) {
      return false;
    }
    changed = false;
    published = List.copyOf(members.values());
    return true;
  }

  /** Returns all members by name, this one included. */
  List<Member> members() {
    return published;
  }
}
