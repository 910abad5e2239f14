package io.discovery.gossip;

import io.discovery.gossip.swim.Alarms;
import io.discovery.gossip.swim.Broadcast;
import io.discovery.gossip.swim.Swim;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the pool in two stages: first the leave intent, then the message that this member is gone,
 * each until it has been sent often enough. The order matters, because a member that receives only
 * the second message considers this one failed.
 */
final class GracefulLeave {
  /** Time limit for each of the two messages, ns. */
  private static final long SENDING_NANOS = 5_000_000_000L;

  /**
   * How long probes are still answered afterwards, ns: by then 99.99 % of a thousand members have
   * received the message.
   */
  private static final long LINGERING_NANOS = 1_200_000_000L;

  private static final long POLL_NANOS = 50_000_000L;

  private final Swim swim;
  private final MemberIntents intents;
  private final Effects effects;
  private Stage stage = Stage.MEMBER;
  private @Nullable Broadcast broadcast;
  private long now;
  private long until;
  private final Alarms.Alarm alarm;

  GracefulLeave(Swim swim, MemberIntents intents, Effects effects, Alarms timers) {
    this.swim = swim;
    this.intents = intents;
    this.effects = effects;
    this.alarm = timers.alarm(this::proceed);
  }

  private enum Stage {
    MEMBER,
    ANNOUNCING,
    LEAVING,
    LINGERING,
    /**
     * This member stops without leaving: the others are to detect the failure, and to know from its
     * tags that it is a restart.
     */
    RESTARTING,
    GONE
  }

  void moveTo(long now) {
    this.now = now;
  }

  void begin() {
    if (stage == Stage.MEMBER && swim.isCopy()) {
      // The others would take the messages for those of the original.
      enter(Stage.LINGERING, null);
    } else if (stage == Stage.MEMBER) {
      enter(Stage.ANNOUNCING, intents.leave());
    }
  }

  /**
   * Stops for a restart.
   *
   * @param meta the encoded tags of this member until it has started again
   */
  void restart(byte[] meta) {
    if (stage == Stage.MEMBER) {
      enter(Stage.RESTARTING, swim.setMeta(meta));
    }
  }

  private void proceed() {
    boolean sent = broadcast == null || broadcast.isSpent() || swim.members().live() <= 1;
    if (!sent && now < until) {
      alarm.set(now + POLL_NANOS);
      return;
    }
    switch (stage) {
      case ANNOUNCING -> enter(Stage.LEAVING, swim.leave());
      case LEAVING -> {
        stage = Stage.LINGERING;
        alarm.set(swim.members().live() < 1 ? now : now + LINGERING_NANOS);
      }
      case LINGERING, RESTARTING -> {
        stage = Stage.GONE;
        effects.report(new Output.Event.Left());
      }
      case MEMBER, GONE -> {}
    }
  }

  private void enter(Stage next, @Nullable Broadcast broadcast) {
    stage = next;
    this.broadcast = broadcast;
    until = now + SENDING_NANOS;
    alarm.set(now);
  }
}
