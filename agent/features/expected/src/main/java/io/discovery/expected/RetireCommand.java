package io.discovery.expected;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code retire}. */
@Command(
    name = "retire",
    description = {
      "Retires a machine that is down and will not return.",
      "Its instances are then no longer reported as absent. If the machine does return, it is"
          + " expected again."
    })
public final class RetireCommand extends ApiVerb {
  @Mixin private FormatOption format;

  @Option(names = "-list", description = "Lists the absent instances, and changes nothing.")
  private boolean list;

  @Parameters(arity = "0..*", paramLabel = "NODE", description = "Name of the machine's node.")
  private List<String> nodes = new ArrayList<>();

  /** An option after a name must not count as another name. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    if (list != nodes.isEmpty()) {
      throw usageError("Specify either node names or -list.");
    }
    if (list) {
      Response answer = client().get("/v1/expected/absent");
      format.print(answer, () -> print(answer.as(AbsenceJson.Listing.class).instances()));
    } else {
      format.requireText();
    }
    for (String node : nodes) {
      client()
          .put(PercentEncoding.target("/v1/expected/retire/{}?author={}", node, Arguments.user()));
      println("Retired " + node + ".");
    }
  }

  private void print(List<AbsenceJson> absent) {
    if (absent.isEmpty()) {
      println("No instance is absent.");
      return;
    }
    Columns table = new Columns("Node", "Service", "ID", "Machine", "Since", "Until");
    absent.forEach(each ->
        table.row(
            each.node(),
            each.service(),
            each.id(),
            StatusText.of(each.cause()),
            each.since(),
            each.until()));
    table.print(out());
  }
}
