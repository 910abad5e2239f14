package io.discovery.localstate.explanation;

import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.ServiceReport.Measured;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Explains how the checks of an instance affect it, and how to repair them.
 *
 * @param query what a prepared query selects; null for the name of a service
 * @param protectedNow whether the protect threshold keeps the instance in answers although it is
 *     unhealthy
 * @param external whether the node has no agent
 */
record CheckSteps(
    String node,
    Service service,
    ExplanationInput evidence,
    @Nullable QuerySelection query,
    boolean protectedNow,
    boolean external) {
  /** How much of a check's output is shown, in characters: the first line usually suffices. */
  private static final int SHOWN = 400;

  ExplanationStep of(Measured measured) {
    Check check = measured.check();
    if (query != null && query.ignores(check)) {
      String text =
          "check \""
              + check.id()
              + "\" is "
              + check.status().wireName()
              + ", and the query ignores it (ignore_check_ids)";
      return check.status() == CheckStatus.PASSING
          ? Link.CHECK.fine(text)
          : Link.CHECK.note(text, "");
    }
    if (!SerfHealth.refusal(check).isEmpty()) {
      return refused(check);
    }
    if (SerfHealth.isUnknown(check)) {
      return unknownHealth(check);
    }
    if (check.id().equals(Check.SERF_HEALTH) && check.status() != CheckStatus.WARNING) {
      return nodeHealth(check);
    }
    CheckStatus own =
        check.type().equals(Check.WEIGHT) ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    // Any client can write a check with such a type. With another status, only the status counts.
    return switch (check.status() == own ? check.type() : "") {
      case Check.MAINTENANCE -> maintenance(check);
      case Check.WEIGHT -> weight(check);
      case Check.ANNOUNCEMENT ->
          Link.ANNOUNCEMENT.stops(
              "it is new, so the agent is " + check.output(),
              "wait: the agent adds the service to DNS after the run; to add it now, set"
                  + " \"announce\":"
                  + " \"at_once\" in its definition");
      default -> measured(measured).since(since(measured));
    };
  }

  private long since(Measured measured) {
    return measured.unchanged() == ServiceReport.UNKNOWN || measured.inherited()
        ? 0
        : evidence.now() - TimeUnit.NANOSECONDS.toMillis(measured.unchanged());
  }

  private ExplanationStep refused(Check check) {
    String text = "the servers refuse the agent on " + node + ": " + SerfHealth.refusal(check);
    String remedy =
        "correct the cause of the refusal; if the node was removed permanently, run: "
            + ShellWords.of("discovery", "force-leave", "-prune", node);
    boolean excluded = !InstanceSelection.isHealthy(check.status(), onlyPassing());
    return excluded && !protectedNow ? Link.NODE.stops(text, remedy) : Link.NODE.note(text, remedy);
  }

  private ExplanationStep unknownHealth(Check check) {
    String text =
        "the updates from " + node + " do not reach the catalog, so its health may be outdated";
    String remedy = "run \"discovery doctor\" on that node, and read its agent's log";
    return check.status() == CheckStatus.WARNING && onlyPassing() && !protectedNow
        ? Link.NODE.stops(text, remedy)
        : Link.NODE.note(text, remedy);
  }

  private ExplanationStep nodeHealth(Check check) {
    if (check.status() != CheckStatus.CRITICAL) {
      return Link.NODE.fine("the node " + node + " is alive");
    }
    String text = node + " is down: its agent cannot be reached by the other agents";
    String remedy =
        "check that the machine and its agent are running (\"systemctl status discovery\"); if they"
            + " are, run \"discovery doctor\" on that node; if the node was removed permanently,"
            + " run: "
            + ShellWords.of("discovery", "force-leave", "-prune", node);
    return protectedNow ? Link.NODE.note(text, remedy) : Link.NODE.stops(text, remedy);
  }

  private ExplanationStep maintenance(Check check) {
    boolean ofNode = check.serviceId().isEmpty();
    return Link.INTERVENTION.stops(
        (ofNode ? "the node " + node + " is " : "it is ") + check.output() + reason(check),
        (ofNode
                ? "discovery maint -disable"
                : ShellWords.of("discovery", "maint", "-disable", "-service", check.serviceId()))
            + on());
  }

  private ExplanationStep weight(Check check) {
    String text =
        (check.decided().drains() ? "it is " : "it is at ") + check.output() + reason(check);
    String remedy =
        check.isDrainOfTurn()
            ? "wait for the end of this machine's turn; \"discovery rolling status\" shows the"
                + " progress"
            : ShellWords.of("discovery", "drain", "-disable", "-service", check.serviceId()) + on();
    return service.weights().passing() == 0
        ? Link.INTERVENTION.stops(text, remedy)
        : Link.INTERVENTION.note(text, remedy);
  }

  private static String reason(Check check) {
    return check.notes().isEmpty() ? "" : "; reason: " + check.notes();
  }

  private String on() {
    return external ? " " + ShellWords.of("-node", node) : ", on " + node;
  }

  private ExplanationStep measured(Measured measured) {
    Check check = measured.check();
    String text = "check \"" + check.id() + "\" " + statusText(measured);
    return switch (check.status()) {
      case PASSING ->
          measured.flapping() ? Link.CHECK.note(text, flapping(check)) : Link.CHECK.fine(text);
      case WARNING ->
          onlyPassing() && !protectedNow
              ? Link.CHECK.stops(
                  text,
                  remedy(measured)
                      + (query == null
                          ? "; dns_config.only_passing"
                          : "; only_passing of the query")
                      + " excludes instances with warnings")
              : Link.CHECK.note(text, remedy(measured));
      case CRITICAL ->
          protectedNow
              ? Link.CHECK.note(text, remedy(measured))
              : Link.CHECK.stops(text, remedy(measured));
    };
  }

  private static String statusText(Measured measured) {
    Check check = measured.check();
    boolean hasResult = measured.sinceResult() != ServiceReport.UNKNOWN;
    if (measured.kind() != null && !hasResult && check.output().isEmpty()) {
      return "has no result yet, and counts as " + check.status().wireName();
    }
    String since =
        (hasResult ? duration(measured) : "") + (measured.flapping() ? ", and flapping" : "");
    String last =
        hasResult ? " (last result " + AgeText.text(measured.sinceResult()) + " ago)" : "";
    String output = line(check.output());
    return "is "
        + check.status().wireName()
        + since
        + (output.isEmpty() ? "" : ": " + output)
        + last;
  }

  /** Just after a restart, the time since then says nothing about an older status. */
  private static String duration(Measured measured) {
    String age = AgeText.text(measured.unchanged());
    if (!measured.inherited()) {
      return " for " + age;
    }
    return measured.unchanged() < TimeUnit.MINUTES.toNanos(1)
        ? " since before its agent started"
        : " for over " + age;
  }

  private static String line(String output) {
    String first = output.lines().findFirst().orElse("").strip();
    return first.length() > SHOWN ? first.substring(0, SHOWN) + "…" : first;
  }

  private String remedy(Measured measured) {
    return remedyNow(measured) + (measured.flapping() ? "; " + flapping(measured.check()) : "");
  }

  private String flapping(Check check) {
    return "its status changes frequently: see "
        + ShellWords.of("discovery", "history", check.id())
        + on();
  }

  private String remedyNow(Measured measured) {
    Check check = measured.check();
    if (measured.kind() == null) {
      return external
          ? ExternalSteps.REMEDY
          : "read the check's output; the agent on " + node + " has the details";
    }
    if (measured.sinceResult() == ServiceReport.UNKNOWN && check.output().isEmpty()) {
      return measured.kind() instanceof CheckKind.Ttl
          ? report(check)
          : "wait for the check's first result, and ask again";
    }
    if (measured.kind() instanceof CheckKind.Refused refused) {
      return "correct " + refused.problem().source() + "; the agent reloads the file automatically";
    }
    if (measured.kind() instanceof CheckKind.Tcp tcp) {
      return tcp(tcp, measured);
    }
    if (measured.kind() instanceof CheckKind.Http http) {
      return isConnectionRefused(check)
          ? notListening(http.url().origin(), measured)
          : manual(measured).http(http);
    }
    if (measured.kind() instanceof CheckKind.Script script) {
      return manual(measured).script(script.command());
    }
    if (measured.kind() instanceof CheckKind.Ttl && ReleasedTexts.isTtlExpired(check.output())) {
      return report(check);
    }
    return "read the check's output on " + node;
  }

  /** The JDK passes on the message of the OS, but not its number. */
  private static boolean isConnectionRefused(Check check) {
    return check.output().contains("connection refused");
  }

  private ManualChecks manual(Measured measured) {
    return new ManualChecks(
        node, DefinitionLocations.of(measured, evidence.files()), evidence.showsSecrets());
  }

  private String report(Check check) {
    return "find out why the service does not report its status; it must report to the agent on "
        + node
        + " with PUT /v1/agent/check/pass/"
        + URLEncoder.encode(check.id(), StandardCharsets.UTF_8)
            .replace("+", "%20")
            .replace("%3A", ":");
  }

  private String tcp(CheckKind.Tcp tcp, Measured measured) {
    String at = tcp.host() + ":" + tcp.port();
    String other =
        service.port() == 0 || tcp.port() == service.port()
            ? ""
            : "; the service itself is declared with port " + service.port();
    return isConnectionRefused(measured.check())
        ? notListening(at, measured) + other
        : "check that " + at + " can be reached from " + node;
  }

  private String notListening(String at, Measured measured) {
    String place = DefinitionLocations.of(measured, evidence.files());
    return "nothing listens at "
        + at
        + ": start the program, or correct the check"
        + (place.isEmpty() ? "" : " in " + place);
  }

  private boolean onlyPassing() {
    return query == null ? evidence.here().onlyPassing() : query.onlyPassing();
  }
}
