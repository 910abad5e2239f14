package io.discovery.notify;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.document.Durations;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silence;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;

/** The routes of {@code /v1/notify} that hold messages back: acknowledgements and silences. */
record SilenceEndpoints(AgentParts agent) implements Endpoints {
  private static final Duration DEFAULT_SILENCE = Duration.ofHours(2);

  /** Longest duration, and latest start, so that a mistyped one does not stay for ever. */
  private static final Duration LONGEST = Duration.ofDays(365);

  /** Most characters of a name, as in DNS. */
  private static final int MAX_NAME = 255;

  @Override
  public void addTo(Routes routes) {
    Routes at = routes.at("/v1/notify/", Route.Scope.CLUSTER);
    Permission write = Permission.OPERATOR_WRITE;
    at.put("ack/", write, this::acknowledge, "Acknowledges an incident.")
        .delete("ack/", write, this::withdraw, "Withdraws an acknowledgement.");
    for (Silence.Kind kind : Silence.Kind.values()) {
      String path = "silence/" + kind.label() + "/";
      at.put(path, write, it -> silence(it, kind), "Silences a " + kind.label() + ".")
          .delete(path, write, it -> end(it, kind), "Ends the silences of a " + kind.label() + ".");
    }
  }

  private void acknowledge(HttpExchange exchange) {
    String name = name(exchange);
    long now = System.currentTimeMillis();
    long until = duration(exchange.query()).map(it -> now + it.toMillis()).orElse(0L);
    submit(
        exchange,
        new AlertCommands.Acknowledge(
            name, new Incident.Acknowledgement(author(exchange), reason(exchange), now, until)),
        HttpProblem.notFound(
            ("\"%s\" has no open incident; \"discovery notify\" lists the open incidents; to"
                    + " prevent notifications during planned work, use \"discovery silence\"")
                .formatted(name)));
  }

  private void withdraw(HttpExchange exchange) {
    String name = name(exchange);
    submit(
        exchange,
        new AlertCommands.Withdraw(name),
        HttpProblem.notFound(
            "\"%s\" has no acknowledged incident; see \"discovery notify\"".formatted(name)));
  }

  private void silence(HttpExchange exchange, Silence.Kind kind) {
    String name = name(exchange);
    if (name.length() > MAX_NAME || name.contains("*") || !name.equals(MessageText.line(name))) {
      throw HttpProblem.bad("Invalid name: write the exact name of one " + kind.label());
    }
    long now = System.currentTimeMillis();
    long from = start(exchange.query(), now);
    long until = from + duration(exchange.query()).orElse(DEFAULT_SILENCE).toMillis();
    if (from > now + LONGEST.toMillis() || until <= now) {
      throw HttpProblem.bad(
          "Invalid ?from= value: a silence must end in the future and start within a year; it is"
              + " now "
              + Phrases.time(now));
    }
    Silence silence =
        new Silence(
            new Silence.Target(kind, name), author(exchange), reason(exchange), from, until);
    submit(
        exchange,
        new AlertCommands.AddSilence(silence, now),
        new HttpProblem(
            409,
            "there are already %d silences; end some with \"discovery silence -disable\""
                .formatted(AlertState.MAX_SILENCES)));
  }

  private void end(HttpExchange exchange, Silence.Kind kind) {
    String name = name(exchange);
    submit(
        exchange,
        new AlertCommands.EndSilences(new Silence.Target(kind, name)),
        HttpProblem.notFound(
            "the %s \"%s\" has no silence; \"discovery silence\" lists the silences"
                .formatted(kind.label(), name)));
  }

  private void submit(HttpExchange exchange, Command command, HttpProblem conflict) {
    exchange.after(
        exchange.submit(agent.catalog(), command),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Done)) {
            throw conflict;
          }
          exchange.answer(ResponseContent.TRUE);
        });
  }

  private static String name(HttpExchange exchange) {
    return exchange.tail("Missing name of the service or machine");
  }

  private static String author(HttpExchange exchange) {
    String given = exchange.query().text("author");
    return MessageText.line(given.isBlank() ? exchange.request().caller().toString() : given);
  }

  private static String reason(HttpExchange exchange) {
    String given = exchange.query().text("reason");
    if (given.isBlank()) {
      throw HttpProblem.bad(
          "Missing reason: use the parameter \"reason\" to say what is being done");
    }
    return MessageText.line(given);
  }

  private static Optional<Duration> duration(Query query) {
    String given = query.text("for");
    if (given.isEmpty()) {
      return Optional.empty();
    }
    Optional<Duration> time =
        Durations.parse(given).filter(it -> it.toMillis() > 0 && it.compareTo(LONGEST) <= 0);
    if (time.isEmpty()) {
      throw HttpProblem.bad(
          "Invalid ?for= value: \"%s\" is not a positive duration of at most a year; write 30m, 2h or 72h"
              .formatted(given));
    }
    return time;
  }

  private static long start(Query query, long now) {
    String given = query.text("from");
    try {
      return given.isEmpty() ? now : OffsetDateTime.parse(given).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw HttpProblem.bad(
          "Invalid ?from= value: \"%s\" is not a time with a zone; write one such as %s"
              .formatted(given, Phrases.time(now)));
    }
  }
}
