package io.discovery.timeline.query;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.FormatOption;
import io.discovery.command.MachineSummary;
import io.discovery.command.Response;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.EventJson;
import io.discovery.timeline.query.TimelineJson.PageJson;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code timeline}: what has happened, and how available a service was. */
@Command(
    name = "timeline",
    description = {
      "Shows what has happened: failures, Puppet's changes, turns, operators' actions and keys.",
      "A time is a duration (90m, 2h, 3d), a time of day (03:00, 3am), a day (yesterday, monday,"
          + " 2027-01-31), or a day and a time, in this machine's time zone."
    })
public final class TimelineCommand extends ApiVerb {
  /** The events of all pages are in memory before the oldest is printed. */
  private static final int MAX_EVENTS = 20_000;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "A service, or else a machine.")
  private String name = "";

  @Option(
      names = "-service",
      paramLabel = "<name>",
      description = "Only this service, with the Puppet runs, turns and failures of its machines.")
  private String service = "";

  @Option(names = "-node", paramLabel = "<name>", description = "Only this machine.")
  private String node = "";

  @Option(names = "-key", paramLabel = "<prefix>", description = "Who has written these keys.")
  private String key = "";

  @Option(
      names = "-by",
      paramLabel = "<text>",
      description = "Only what this user, machine or token has done, such as the keys it wrote.")
  private String by = "";

  @Option(
      names = "-kind",
      paramLabel = "<kinds>",
      description =
          "Only these, separated by commas: instance, check, machine, puppet, turn, incident,"
              + " operator, leader, key.")
  private List<String> kinds = new ArrayList<>();

  @Option(
      names = "-since",
      paramLabel = "<time>",
      description = "The beginning. Default: a day before the end; with -key, 30 days.")
  private String since = "";

  @Option(names = "-until", paramLabel = "<time>", description = "The end. Default: now.")
  private String until = "";

  @Option(
      names = "-around",
      paramLabel = "<time>",
      description = "Half an hour before and after this time, or this whole day.")
  private String around = "";

  @Option(
      names = "-limit",
      paramLabel = "<number>",
      description = "Shows at most so many events, the latest ones. Default: 100.")
  private int limit = EventPage.USUAL_LIMIT;

  @Option(names = "-all", description = "Shows every repetition and all details of an event.")
  private boolean all;

  @Option(
      names = "-availability",
      description = "Shows how available the service was. Exits with 1 if that is unknown.")
  private boolean availability;

  @Mixin private FormatOption format;

  /** Operators often add options after the only argument. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    if (!name.isEmpty() && !service.isEmpty()) {
      throw usageError("Specify either NAME or -service.");
    }
    service += name;
    ZoneId zone = ZoneId.systemDefault();
    String times =
        PercentEncoding.target(
            "since={}&until={}&around={}&zone={}", since, until, around, zone.getId());
    TimelinePrinter printer = new TimelinePrinter(this::show, zone, all);
    if (availability) {
      AvailabilityJson found = availability(times);
      format.print(found, () -> printer.print(found));
      failIf(found.percent() == null);
    } else {
      PageJson ofService = events(times);
      PageJson found = selectMachine(ofService) ? events(times) : ofService;
      format.print(found, () -> printer.print(found));
      failIf(found.events().isEmpty() && !found.hidden().isEmpty());
    }
  }

  /** Selects and describes the machine of the given name, if no service has had that name. */
  private boolean selectMachine(PageJson ofService) {
    // An empty page has a note if the service is not registered.
    if (name.isEmpty()
        || !node.isEmpty()
        || !ofService.events().isEmpty()
        || ofService.notes().isEmpty()) {
      return false;
    }
    MachineSummary.Machine machine = MachineSummary.find(client(), name).orElse(null);
    if (machine == null) {
      return false;
    }
    service = "";
    node = machine.name();
    if (!format.isJson()) {
      MachineSummary.read(client(), machine).print(out());
      println("");
    }
    return true;
  }

  private AvailabilityJson availability(String times) {
    if (service.isEmpty() || !node.isEmpty() || !(key + by).isEmpty() || !kinds.isEmpty()) {
      throw usageError("-availability needs a SERVICE, and takes no -node, -key, -by or -kind.");
    }
    String path = TimelineJson.AVAILABILITY + PercentEncoding.encodePath(service);
    return get(path + "?steps=" + TimelinePrinter.STEPS + "&" + times).as(AvailabilityJson.class);
  }

  private PageJson events(String times) {
    if (limit < 1 || limit > MAX_EVENTS) {
      throw usageError("-limit must be a number from 1 to " + MAX_EVENTS + ".");
    }
    PageJson page = page(times, limit);
    List<EventJson> events = new ArrayList<>(page.events());
    List<String> notes = page.notes();
    while (!page.next().isEmpty() && events.size() < limit) {
      String older =
          PercentEncoding.target(
              "since={}&until={}&cursor={}", page.since(), page.until(), page.next());
      page = page(older, limit - events.size());
      events.addAll(page.events());
    }
    return new PageJson(
        page.since(), page.until(), events, page.gaps(), page.next(), notes, page.hidden());
  }

  private PageJson page(String times, int wanted) {
    String path =
        PercentEncoding.target(
            TimelineJson.EVENTS + "?service={}&node={}&key={}&by={}&kind={}&repeats={}&limit={}&",
            service,
            node,
            Arguments.key(key),
            by,
            String.join(",", kinds),
            String.valueOf(all),
            String.valueOf(Math.min(wanted, EventPage.MAX_LIMIT)));
    return get(path + times).as(PageJson.class);
  }

  private Response get(String path) {
    Response answer = client().send("GET", path);
    if (answer.status() == 400) {
      throw new ApiException(answer.text().strip());
    }
    return answer.ok();
  }
}
