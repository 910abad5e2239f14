package io.discovery.notify.part;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of {@link AlertState}. */
public sealed interface AlertCommands extends PartCommand {

  /**
   * Changes incidents and adds their messages to the outbox, in one step. So no change of the
   * leader can lose a message or write it twice.
   *
   * @param version the {@link AlertState#version} on which the decision is based; with another one
   *     it is a conflict
   * @param open new and changed incidents
   * @param closed ids of the incidents that have ended
   * @param settled folded names of the services whose removal needs no further message
   */
  record Decide(
      long version,
      List<Incident> open,
      List<String> closed,
      List<AlertMessage> messages,
      List<String> settled)
      implements AlertCommands {
    public Decide {
      open = List.copyOf(open);
      closed = List.copyOf(closed);
      messages = List.copyOf(messages);
      settled = List.copyOf(settled);
    }

    public Decide(
        long version, List<Incident> open, List<String> closed, List<AlertMessage> messages) {
      this(version, open, closed, messages, List.of());
    }
  }

  /** Acknowledges the incidents of a service or machine; a conflict if it has none. */
  record Acknowledge(String name, Incident.Acknowledgement acknowledgement)
      implements AlertCommands {}

  /** Withdraws the acknowledgements of a service or machine; a conflict if it has none. */
  record Withdraw(String name) implements AlertCommands {}

  /**
   * Adds or replaces a silence; a conflict if there are too many.
   *
   * @param nowMillis silences that have ended by this time are dropped
   */
  record AddSilence(Silence silence, long nowMillis) implements AlertCommands {}

  /** Removes the silences of a target; a conflict if it has none. */
  record EndSilences(Silence.Target target) implements AlertCommands {}

  /**
   * Records an attempt to deliver a message.
   *
   * @param finished whether no further attempt follows
   * @param failure null if the contact has received it
   */
  record Delivery(
      String message, String contact, boolean finished, AlertState.@Nullable Failure failure)
      implements AlertCommands {}

  @Override
  default void encode(Entry.Builder entry) {
    entry.setAlert(AlertCodec.encode(this).toByteString());
  }

  @Override
  default int since() {
    boolean isNewer =
        switch (this) {
          case Decide c ->
              !c.settled().isEmpty()
                  || c.open().stream().anyMatch(each -> each.last().extent() != null);
          case Acknowledge c -> c.acknowledgement().untilMillis() != 0;
          case Delivery _ -> false;
          case Withdraw _, AddSilence _, EndSilences _ -> true;
        };
    return isNewer ? FeatureLevel.SILENCES : FeatureLevel.ALERTS;
  }

  @Override
  default void require(CommandRequirements required, Snapshot state) {
    required.write(Resource.OPERATOR, "");
  }

  @Override
  default boolean isReservedForServers() {
    return true;
  }

  @Override
  default List<AuditedChange> audit(Snapshot before) {
    return switch (this) {
      case Acknowledge c -> AuditedChange.one("incident.acknowledge", c.name());
      case Withdraw c -> AuditedChange.one("incident.withdraw", c.name());
      case AddSilence c -> AuditedChange.one("silence.write", c.silence().target().path());
      case EndSilences c -> AuditedChange.one("silence.delete", c.target().path());
      case Decide _, Delivery _ -> List.of();
    };
  }
}
