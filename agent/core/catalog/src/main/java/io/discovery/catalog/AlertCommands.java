package io.discovery.catalog;

import io.discovery.catalog.alerts.AlertMessage;
import io.discovery.catalog.alerts.AlertState;
import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.alerts.Silence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of {@link Command.Alert}. */
public final class AlertCommands {
  private AlertCommands() {}

  /** See {@link FeatureLevel#since}. */
  static int since(Command.Alert command) {
    boolean isNewer =
        switch (command) {
          case Decide c ->
              !c.settled().isEmpty()
                  || c.open().stream().anyMatch(each -> each.last().extent() != null);
          case Acknowledge c -> c.acknowledgement().untilMillis() != 0;
          case Delivery _ -> false;
          case Withdraw _, AddSilence _, EndSilences _ -> true;
        };
    return isNewer ? FeatureLevel.SILENCES : FeatureLevel.ALERTS;
  }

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
  public record Decide(
      long version,
      List<Incident> open,
      List<String> closed,
      List<AlertMessage> messages,
      List<String> settled)
      implements Command.Alert {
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
  public record Acknowledge(String name, Incident.Acknowledgement acknowledgement)
      implements Command.Alert {}

  /** Withdraws the acknowledgements of a service or machine; a conflict if it has none. */
  public record Withdraw(String name) implements Command.Alert {}

  /**
   * Adds or replaces a silence; a conflict if there are too many.
   *
   * @param nowMillis silences that have ended by this time are dropped
   */
  public record AddSilence(Silence silence, long nowMillis) implements Command.Alert {}

  /** Removes the silences of a target; a conflict if it has none. */
  public record EndSilences(Silence.Target target) implements Command.Alert {}

  /**
   * Records an attempt to deliver a message.
   *
   * @param finished whether no further attempt follows
   * @param failure null if the contact has received it
   */
  public record Delivery(
      String message, String contact, boolean finished, AlertState.@Nullable Failure failure)
      implements Command.Alert {}
}
