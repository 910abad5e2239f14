package io.discovery.gossip.simulation;

import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.swim.Timing;
import java.util.List;

/**
 * A planted bug for each rule of the protocol.
 *
 * @param rules the rules that all members use then
 */
record BrokenRule(String name, SwimRules rules) {
  static final List<BrokenRule> ALL =
      List.of(
          new BrokenRule(
              "accepts outdated claims",
              new SwimRules() {
                @Override
                protected boolean isNewer(long known, long claimed) {
                  return true;
                }
              }),
          new BrokenRule(
              "accuses despite a refutation",
              new SwimRules() {
                @Override
                protected boolean counts(long known, long accused) {
                  return true;
                }
              }),
          new BrokenRule(
              "refutes without a higher incarnation",
              new SwimRules() {
                @Override
                protected long refutation(long own, long accused) {
                  return own;
                }
              }),
          new BrokenRule(
              "leaves no time to refute",
              new SwimRules() {
                @Override
                protected long suspicionNanos(Timing timing, int members) {
                  return timing.probeIntervalNanos() / 10;
                }
              }),
          new BrokenRule(
              "reports a leave as a failure",
              new SwimRules() {
                @Override
                public boolean hasLeft(boolean published, boolean announced) {
                  return false;
                }
              }),
          new BrokenRule(
              "adds removed members again",
              new SwimRules() {
                @Override
                protected boolean isAccepted(Condition condition) {
                  return true;
                }
              }));

  @Override
  public String toString() {
    return name;
  }
}
