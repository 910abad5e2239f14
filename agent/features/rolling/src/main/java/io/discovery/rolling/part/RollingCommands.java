package io.discovery.rolling.part;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import java.util.List;
import java.util.Locale;

/** A change of {@link RollingState}. */
public sealed interface RollingCommands extends PartCommand {
  /**
   * Replaces the open turns of a node. It conflicts unless the node's turns still have that
   * version, so a delayed copy cannot free a slot that was granted since.
   */
  record Declare(String node, long version, List<Turn.Request> requests)
      implements RollingCommands {
    public Declare {
      requests = List.copyOf(requests);
    }
  }

  /**
   * Who decides about a service, and why.
   *
   * @param service its name; empty for all services
   */
  record Decision(String service, String author, String reason) {
    @Override
    public String toString() {
      return (service.isEmpty() ? "all services" : service)
          + " by "
          + author
          + (reason.isEmpty() ? "" : ": " + reason);
    }
  }

  /** Grants no further turn to healthy instances. */
  record Pause(Decision decision) implements RollingCommands {}

  /** Ends a pause, an allowance or an acceptance; conflicts if there is none. */
  record Resume(Decision decision) implements RollingCommands {}

  /** For that long, grants every turn, and requires no instance to come back. */
  record Allow(Decision decision, long millis) implements RollingCommands {}

  /** Declares the doubts about the change of one service as intended. */
  record Accept(Decision decision) implements RollingCommands {}

  /** A signal stops the node's agent. Its instances count as unavailable once the node has left. */
  record Stop(String node) implements RollingCommands {}

  /**
   * Ends the open turns of a node, and forgets that it was stopped; conflicts if neither applies.
   */
  record Release(String node, Decision decision) implements RollingCommands {}

  @Override
  default void encode(Entry.Builder entry) {
    entry.setRolling(RollingCodec.encode(this).toByteString());
  }

  @Override
  default int since() {
    return switch (this) {
      case Declare _, Pause _, Resume _, Release _ -> FeatureLevel.ROLLING;
      case Allow _, Stop _ -> FeatureLevel.GUARDED_CHANGES;
      case Accept _ -> FeatureLevel.ROLLOUTS;
    };
  }

  @Override
  default void require(CommandRequirements required, Snapshot state) {
    switch (this) {
      case Declare c -> required.write(Resource.NODE, c.node());
      case Release c -> required.write(Resource.NODE, c.node());
      case Stop c -> required.write(Resource.NODE, c.node());
      case Pause _, Resume _, Allow _, Accept _ -> required.write(Resource.OPERATOR, "");
    }
  }

  @Override
  default List<AuditedChange> audit(Snapshot before) {
    return switch (this) {
      case Declare c ->
          c.requests().stream()
              .filter(it ->
                  RollingState.in(before).of(c.node()).turns().stream()
                      .noneMatch(
                          old -> old.request().id().equals(it.id()) && old.state() == it.state()))
              .map(it -> audit(c.node(), it))
              .toList();
      case Pause c -> AuditedChange.one("rolling.pause", "" + c.decision());
      case Resume c -> AuditedChange.one("rolling.resume", "" + c.decision());
      case Allow c -> AuditedChange.one("rolling.allow", "" + c.decision());
      case Accept c -> AuditedChange.one("rolling.accept", "" + c.decision());
      case Stop _ -> List.of();
      case Release c -> AuditedChange.one("rolling.release", c.node() + "/" + c.decision());
    };
  }

  private static AuditedChange audit(String node, Turn.Request of) {
    String what = of.reboot() ? "" : String.join(",", of.serviceIds());
    return new AuditedChange(
        "rolling." + of.state().name().toLowerCase(Locale.ROOT),
        node + "/" + new Decision(what, of.author(), of.reason()),
        0);
  }
}
