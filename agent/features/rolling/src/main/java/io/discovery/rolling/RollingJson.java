package io.discovery.rolling;

import io.discovery.api.json.Json;
import io.discovery.document.text.Phrases;
import io.discovery.rolling.core.CatalogTurns;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.Order;
import io.discovery.rolling.core.RunResult;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.Turn;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The JSON of {@code /v1/rolling} and {@code /v1/agent/rolling}. */
public interface RollingJson {
  /** The services with a rollout in progress or just over, and the decisions of operators. */
  record StatusJson(
      List<RolloutJson> rollouts,
      List<PauseJson> pauses,
      List<AllowanceJson> allowances,
      List<AcceptanceJson> acceptances) {
    /** The service of each pause, allowance and acceptance; empty for one about all services. */
    Stream<String> decided() {
      return Stream.of(
              pauses.stream().map(PauseJson::service),
              allowances.stream().map(AllowanceJson::service),
              acceptances.stream().map(AcceptanceJson::service))
          .flatMap(each -> each);
    }

    /** Only what applies to a service; everything for the empty name. */
    StatusJson of(String service) {
      Predicate<String> applies =
          name -> service.isEmpty() || name.isEmpty() || name.equalsIgnoreCase(service);
      return new StatusJson(
          rollouts.stream().filter(it -> applies.test(it.service())).toList(),
          pauses.stream().filter(it -> applies.test(it.service())).toList(),
          allowances.stream().filter(it -> applies.test(it.service())).toList(),
          acceptances.stream().filter(it -> applies.test(it.service())).toList());
    }
  }

  /**
   * The restarts of one service. Its turns are the open ones, holders first.
   *
   * @param done the machines that have completed a turn, and have no open one
   * @param notBegun the machines of the service that have not asked for a turn
   * @param down the machines of the service that are down now, whatever their progress
   * @param failing the other machines whose instance has failed
   */
  record RolloutJson(
      String service,
      String summary,
      int instances,
      int restarted,
      int unavailable,
      int maxUnavailable,
      List<TurnJson> turns,
      List<String> done,
      List<String> notBegun,
      List<String> down,
      List<String> failing) {}

  /**
   * An open turn.
   *
   * @param change whether it is for the changes of a Puppet run
   * @param problem why it has failed, or what holds it up
   * @param resources those that the run has changed
   * @param retired whether it has only removed instances, and holds up no other turn
   * @param doubts why it has failed although its checks pass; an operator can accept them
   */
  record TurnJson(
      String node,
      Turn.State state,
      boolean reboot,
      boolean change,
      String author,
      String reason,
      String since,
      String problem,
      List<String> resources,
      boolean retired,
      List<Doubt> doubts) {
    String kind() {
      if (reboot) {
        return "reboot";
      }
      return change ? "change" : "restart";
    }
  }

  /** A pause; its service is empty if it applies to all. */
  record PauseJson(String service, String author, String reason, String since) {}

  /** An outage that an operator accepts; its service is empty if it applies to all. */
  record AllowanceJson(String service, String author, String reason, String until) {}

  /** The doubts that fail no turn of a service. */
  record AcceptanceJson(
      String service, String author, String reason, List<Doubt> doubts, String until) {}

  /**
   * An instance in a turn, as clients find it.
   *
   * @param peers other living machines of its service, which can try to connect
   */
  record TargetJson(String id, String address, int port, List<String> peers) {}

  /**
   * One attempt to connect to an instance.
   *
   * @param failure empty after a success
   */
  record ConnectionJson(String address, int port, String failure) {}

  /** A {@link RunResult}. The module of version 0.4.0 does not send the last two members. */
  record ResultJson(
      List<String> services,
      List<String> stopped,
      List<String> resources,
      String digest,
      String failure,
      boolean held,
      @Json.OmitEmpty List<String> lost,
      @Json.OmitEmpty boolean unchanged) {
    static final ResultJson NONE =
        new ResultJson(List.of(), List.of(), List.of(), "", "", false, List.of(), false);

    RunResult toResult() {
      return new RunResult(services, stopped, resources, digest, failure, held, lost, unchanged);
    }
  }

  /** How a Puppet run has ended, and what it has done in its turn. */
  record ReportJson(LocalTurn.Outcome outcome, ResultJson result) {
    static final ReportJson NONE = new ReportJson(LocalTurn.Outcome.UNKNOWN, ResultJson.NONE);

    public ReportJson {
      outcome = Objects.requireNonNullElse(outcome, LocalTurn.Outcome.UNKNOWN);
      result = Objects.requireNonNullElse(result, ResultJson.NONE);
    }
  }

  /**
   * The turns of one node.
   *
   * @param obstacles what holds up a turn, by its id
   * @param names of the services of each turn, by its id
   */
  record NodeJson(
      CatalogTurns catalog,
      Map<String, String> obstacles,
      Map<String, List<String>> names,
      List<TargetJson> targets) {}

  /** A turn of the agent that answers. */
  record LocalTurnJson(
      String id,
      List<String> services,
      boolean reboot,
      LocalTurn.Phase phase,
      List<String> alone,
      String since,
      String problem,
      List<Doubt> doubts) {
    static LocalTurnJson of(LocalTurn turn) {
      Order order = turn.order();
      return new LocalTurnJson(
          order.id(),
          order.serviceIds(),
          order.reboot(),
          turn.phase(),
          turn.alone(),
          Phrases.time(order.requestedAt()),
          turn.problem(),
          turn.evidence().doubts());
    }
  }
}
