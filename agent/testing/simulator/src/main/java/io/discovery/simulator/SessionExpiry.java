package io.discovery.simulator;

import io.discovery.catalog.leader.SessionTimers;
import io.discovery.catalog.leader.SessionTimers.Input;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import java.util.HashMap;
import java.util.Map;

/** The session timers of a process, which get the same inputs as in the agent. */
final class SessionExpiry {
  /** A pending renewal. */
  private record Renewing(int from, long call) {}

  private final Server server;
  private final ServerProcess process;
  private final LocalClock clock;
  private final LeaderRouting routing;
  private final SessionTimers timers = new SessionTimers();
  private final Map<Long, Renewing> renewing = new HashMap<>();
  private long nextTicket;
  private long alarmAt = SessionTimers.NEVER;

  SessionExpiry(Server server, ServerProcess process, LocalClock clock, LeaderRouting routing) {
    this.server = server;
    this.process = process;
    this.clock = clock;
    this.routing = routing;
  }

  /** The published state or the leader has changed. */
  void publishedChanged() {
    step(new Input.TimePassed());
  }

  /** Renews a session if this process was still the leader when the request arrived. */
  void renew(int from, Call.Renew renew) {
    Status asked = process.status();
    if (!asked.leads()) {
      refuse(new Renewing(from, renew.number()));
      return;
    }
    if (!server.seams().confirmsRenewals()) {
      count(from, renew);
      return;
    }
    process.confirm(
        ReadConsistency.LEASE,
        led -> {
          Status now = process.status();
          if (led && now.leads() && now.term() == asked.term()) {
            count(from, renew);
          } else {
            refuse(new Renewing(from, renew.number()));
          }
        });
  }

  private void count(int from, Call.Renew renew) {
    long ticket = nextTicket++;
    renewing.put(ticket, new Renewing(from, renew.number()));
    step(new Input.Renew(ticket, renew.session()));
  }

  private void refuse(Renewing renewal) {
    answer(renewal, new Call.Refused(renewal.call(), "not the leader", null));
  }

  private void answer(Renewing renewal, Call answer) {
    server.endpoint().answer(renewal.from(), answer);
  }

  private void step(Input input) {
    execute(timers.step(clock.now(), server.seams().seen(seen())));
    execute(timers.step(clock.now(), input));
  }

  private Input.Seen seen() {
    return new Input.Seen(process.status().leads(), process.published());
  }

  private void execute(SessionTimers.Output output) {
    for (SessionTimers.Answer each : output.answers()) {
      Renewing renewal = renewing.remove(each.ticket());
      if (renewal != null) {
        switch (each.renewal()) {
          case RENEWED -> answer(renewal, new Call.Renewed(renewal.call(), true));
          case GONE -> answer(renewal, new Call.Renewed(renewal.call(), false));
          case NOT_LEADING -> refuse(renewal);
          case UNDECIDED -> answer(renewal, new Call.Unknown(renewal.call()));
        }
      }
    }
    for (SessionTimers.Expiry each : output.expiries()) {
      Call request = new Call.Write(0, server.seams().expires(each.command(), seen()));
      routing.send(request, answer -> step(new Input.Ended(each.ticket(), end(answer))));
    }
    wakeAt(output.wakeAt());
  }

  private static SessionTimers.End end(Call answer) {
    return switch (answer) {
      case Call.Applied _ -> SessionTimers.End.APPLIED;
      case Call.Refused _ -> SessionTimers.End.REFUSED;
      default -> SessionTimers.End.UNKNOWN;
    };
  }

  /** An alarm that is too early sets the next one. */
  private void wakeAt(long at) {
    if (at < alarmAt) {
      alarmAt = at;
      server.after(
          process,
          clock.until(at),
          () -> {
            if (alarmAt == at) {
              alarmAt = SessionTimers.NEVER;
              step(new Input.TimePassed());
            }
          });
    }
  }
}
