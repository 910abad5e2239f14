package io.discovery.reservations;

import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code reservations}. */
@Command(
    name = "reservations",
    description = {
      "Shows which registered instances use a reserved service name without permission.",
      "By default, tests the current reservations. With -service, tests a reservation that you plan"
          + " to add. Changes nothing, and exits with 1 if an instance is refused."
    })
public final class ReservationsCommand extends ApiVerb {
  @Option(
      names = "-service",
      paramLabel = "NAME",
      description = "A name that you plan to reserve; * matches any text. May be repeated.")
  private List<String> services = new ArrayList<>();

  @Option(
      names = "-certname",
      paramLabel = "NAME",
      description =
          "A certname that may register the service; * matches any text. May be repeated.")
  private List<String> certnames = new ArrayList<>();

  @Option(
      names = "-pp-role",
      paramLabel = "ROLE",
      description = "A pp_role that may register the service. May be repeated.")
  private List<String> roles = new ArrayList<>();

  @Option(
      names = "-pp-auth-role",
      paramLabel = "ROLE",
      description = "A pp_auth_role that may register the service. May be repeated.")
  private List<String> authRoles = new ArrayList<>();

  @Option(
      names = "-own-address",
      description = "With -service: requires each instance to use the address of its own machine.")
  private boolean ownAddress;

  @Mixin private FormatOption format;

  @Override
  protected void run() {
    boolean json = format.isJson();
    String plan =
        new PlannedReservation(
                new Reservation(services, ownAddress),
                new CertificateSelector(certnames, roles, authRoles))
            .query();
    if (services.isEmpty() && !plan.isEmpty()) {
      throw new ApiException("A planned reservation needs a service name; add -service=NAME.");
    }
    Response answer = client().get(Survey.PATH + "?pretty" + plan);
    Survey.Result result = answer.as(Survey.Result.class);
    if (json) {
      println(answer.text().strip());
    } else if (result.instances().isEmpty()) {
      println("No registered instance has a reserved name.");
    } else {
      Columns table = new Columns("Service", "Node", "ID", "Result", "Reason");
      for (Survey.Finding each : result.instances()) {
        table.row(
            each.service(),
            each.node(),
            each.id(),
            StatusText.of(each.verdict().name().toLowerCase(Locale.ROOT)),
            each.reason());
      }
      table.print(out());
    }
    if (!result.problem().isEmpty()) {
      warn(result.problem());
    }
    failIf(result.instances().stream().anyMatch(each -> each.verdict() == Survey.Verdict.REFUSED));
  }
}
