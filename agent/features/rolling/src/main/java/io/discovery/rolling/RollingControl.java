package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import io.discovery.document.Durations;
import io.discovery.rolling.RollingJson.AllowanceJson;
import io.discovery.rolling.RollingJson.PauseJson;
import io.discovery.rolling.RollingJson.RolloutJson;
import io.discovery.rolling.RollingJson.StatusJson;
import io.discovery.rolling.RollingJson.TurnJson;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code rolling}. */
final class RollingControl {

  private RollingControl() {}

  /** The options for author and reason. */
  static final class Why {
    @Option(
        names = "-reason",
        paramLabel = "<text>",
        description = "Shown in the audit log and on the web page.")
    private String reason = "";

    @Option(
        names = "-author",
        paramLabel = "<name>",
        description = "The name to record as the author. Default: the user who runs the command.")
    private String author = Arguments.user();

    String query() {
      return PercentEncoding.target("author={}&reason={}", author, reason);
    }
  }

  /** {@code rolling status}. */
  @Command(name = "status", description = "Shows the progress of rollouts, and what holds them up.")
  static final class Status extends ApiVerb {
    @Mixin private FormatOption format;

    @Option(names = "-service", paramLabel = "<name>", description = "Default: all services.")
    private String service = "";

    @Option(
        names = "-wait",
        paramLabel = "<duration>",
        description =
            "Waits at most so long for the end. Exits with 0 when no turn is open, with 1 when one"
                + " has failed, and with 75 when the time is over.")
    private @Nullable Duration longest;

    @Override
    protected void run() {
      RolloutWait rollouts = new RolloutWait(client(), service, this::progress);
      StatusJson status = rollouts.read();
      rollouts.requireService(status);
      if (longest != null) {
        status = rollouts.await(longest);
        RolloutWait.Result result = RolloutWait.Result.of(status);
        setExitStatus(result.exitStatus);
        switch (result) {
          case COMPLETE -> {}
          case FAILED -> progress("A turn has failed, so the rollout has stopped.");
          case OPEN -> progress("The rollout has not ended within the time of -wait.");
        }
      }
      if (format.isJson()) {
        format.printJson(status);
      } else {
        print(status);
      }
    }

    private void progress(String line) {
      warn(line);
      err().flush();
    }

    private void print(StatusJson status) {
      for (PauseJson each : status.pauses()) {
        RollingCommands.Decision pause =
            new RollingCommands.Decision(each.service(), each.author(), each.reason());
        show("Paused since " + each.since() + " for " + pause);
      }
      for (AllowanceJson each : status.allowances()) {
        show(
            "An outage is allowed until %s for %s"
                .formatted(
                    each.until(),
                    new RollingCommands.Decision(each.service(), each.author(), each.reason())));
      }
      for (RollingJson.AcceptanceJson each : status.acceptances()) {
        show(
            "A change is accepted until %s for %s"
                .formatted(
                    each.until(),
                    new RollingCommands.Decision(each.service(), each.author(), each.reason())));
      }
      for (RolloutJson each : status.rollouts()) {
        show(each.service() + ": " + each.summary());
        each.turns().forEach(this::print);
      }
      if (status.rollouts().stream().allMatch(each -> each.turns().isEmpty())) {
        println("No restart is in progress or pending.");
      }
    }

    private void print(TurnJson turn) {
      show(
          "  " + turn.node() + ": " + turn.kind() + " ",
          turn.state() == Turn.State.HELD
              ? "in progress"
              : StatusText.of(turn.state().name().toLowerCase(Locale.ROOT)),
          " since %s, by %s%s"
              .formatted(
                  turn.since(),
                  turn.author(),
                  turn.reason().isEmpty() ? "" : " (" + turn.reason() + ")"));
      if (!turn.problem().isEmpty()) {
        show("    " + turn.problem());
      }
      if (!turn.resources().isEmpty()) {
        show("    changed: " + String.join(", ", turn.resources()));
      }
    }
  }

  /** A decision about one service, or about all. */
  abstract static class Decision extends ApiVerb {
    @Mixin private Why why;

    @Option(names = "-service", paramLabel = "<name>", description = "Only this service.")
    String service = "";

    /** Sends the decision, and returns its subject. */
    String send(String route) {
      return send(route, "");
    }

    /** The same with further parameters, each followed by {@code &}. */
    String send(String route, String parameters) {
      String query =
          "?" + parameters + PercentEncoding.target("service={}&", service) + why.query();
      client().send("PUT", "/v1/rolling/" + route + query).ok();
      return service.isEmpty() ? "all services" : service;
    }
  }

  /** A decision that lasts until it is ended. */
  abstract static class Lasting extends Decision {
    @Option(names = "-disable", description = "Ends it.")
    private boolean disable;

    abstract void begin();

    /** The decisions of this kind, by the services that they are for. */
    abstract Stream<String> of(StatusJson status);

    @Override
    protected final void run() {
      if (!disable) {
        begin();
        return;
      }
      StatusJson status = client().send("GET", "/v1/rolling/status").ok().as(StatusJson.class);
      // The servers end all kinds at once, and nobody expects "allow -disable" to end a pause.
      if (status.decided().filter(service::equalsIgnoreCase).count()
          > of(status).filter(service::equalsIgnoreCase).count()) {
        throw new ApiException(
            "That would also end another decision; see \"discovery rolling status\". To end all of"
                + " them, use \"discovery rolling resume\".");
      }
      show("It has ended for " + send("resume") + ".");
    }
  }

  /** {@code rolling pause}. */
  @Command(
      name = "pause",
      description = "Pauses rollouts: only instances that are already unhealthy get a new turn.")
  static final class Pause extends Lasting {
    @Override
    Stream<String> of(StatusJson status) {
      return status.pauses().stream().map(PauseJson::service);
    }

    @Override
    void begin() {
      show("Restarts are paused for " + send("pause") + ". Turns in progress go on.");
    }
  }

  /** {@code rolling resume}. */
  @Command(
      name = "resume",
      description = {
        "Ends a pause, an acceptance or an allowed outage.",
        "Give the same -service option that the pause or outage was started with."
      })
  static final class Resume extends Decision {
    @Override
    protected void run() {
      show("The pause or allowed outage for " + send("resume") + " has ended.");
    }
  }

  /** {@code rolling accept}. */
  @Command(
      name = "accept",
      customSynopsis = "discovery rolling accept [OPTIONS] SERVICE",
      description = {
        "Lets an intended change go on that has failed its turn although the checks pass.",
        "Examples are a removed service or check, a tightened firewall and a redirect to another"
            + " host. The machines still take turns, and their checks must still pass."
      })
  static final class Accept extends Lasting {
    @Override
    Stream<String> of(StatusJson status) {
      return status.acceptances().stream().map(RollingJson.AcceptanceJson::service);
    }

    @Override
    void begin() {
      if (service.isEmpty()) {
        throw usageError("Specify the service whose change is intended.");
      }
      show(
          "The change of "
              + send("accept")
              + " is accepted. Its checks and max_unavailable still apply.");
    }
  }

  /** {@code rolling allow}. */
  @Command(
      name = "allow",
      description =
          "Allows a planned outage: every turn is granted, and instances do not have to be healthy"
              + " afterwards.")
  static final class Allow extends Lasting {
    @Option(
        names = "-for",
        paramLabel = "<duration>",
        defaultValue = "1h",
        description = "How long the outage is allowed; default 1h, at most 24h.")
    private Duration duration;

    @Override
    Stream<String> of(StatusJson status) {
      return status.allowances().stream().map(AllowanceJson::service);
    }

    @Override
    void begin() {
      show(
          "An outage of %s is allowed for %s. To end it earlier, repeat this with -disable."
              .formatted(
                  send("allow", "for=" + duration.toMillis() + "ms&"), Durations.format(duration)));
    }
  }

  /** {@code rolling release}. */
  @Command(name = "release", description = "Ends the turns of a machine, and frees their slots.")
  static final class Release extends Decision {
    @Parameters(paramLabel = "NODE", description = "Name of the machine.")
    private String node = "";

    @Override
    protected void run() {
      show(
          "Released the turns of %s for %s."
              .formatted(node, send(PercentEncoding.target("release/{}", node))));
      println(
          "An instance that is down still counts against max_unavailable, until it is repaired or"
              + " removed.");
    }
  }
}
