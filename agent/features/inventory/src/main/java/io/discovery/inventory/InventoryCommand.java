package io.discovery.inventory;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code inventory}: follows Ansible's protocol for inventory scripts. */
@Command(
    name = "inventory",
    description = {
      "Prints the hosts of all services as an Ansible inventory.",
      "The group service_NAME has the healthy hosts of a service; the group"
          + " registered_NAME has all its hosts."
    })
public final class InventoryCommand extends ApiVerb {
  @Mixin private FormatOption format;

  @Option(
      names = "-service",
      paramLabel = "<name>",
      description = "Only this service; can be repeated.")
  private List<String> services = new ArrayList<>();

  @Option(
      names = "-tag",
      paramLabel = "<tag>",
      description = "Only instances with this tag. If repeated, all tags must match.")
  private List<String> tags = new ArrayList<>();

  @Option(
      names = "-filter",
      paramLabel = "<expression>",
      description = "Only instances that match this filter expression, as in /v1/health/service.")
  private String filter = "";

  @Option(
      names = "-instances",
      description = "Prints a JSON list of the instances instead of an inventory.")
  private boolean instances;

  /** With the variables of all hosts in this answer, Ansible need not ask for each. */
  @SuppressWarnings("UnusedVariable") // Ansible passes it
  @Option(names = "-list", description = "Has no effect; Ansible passes it.")
  private boolean list;

  @Option(
      names = "-host",
      paramLabel = "<node>",
      description = "Prints only the variables of this host; Ansible may pass this option.")
  private @Nullable String host;

  @Override
  protected void run() throws IOException {
    format.requireKnown();
    String target =
        PercentEncoding.target("/v1/sd/instances?filter={}", filter)
            + PercentEncoding.repeated("service", services)
            + PercentEncoding.repeated("tag", tags);
    List<Member> members = new ArrayList<>();
    for (Member each : read(target)) {
      if (host != null && !each.node().equals(host)) {
        continue;
      }
      if (!instances && each.isNamedLocalhost()) {
        warn(
            each.node()
                + "/"
                + each.id()
                + " is left out: Ansible would mistake this instance's node for the control machine"
                + " (localhost); rename the node");
      } else if (Member.isHost(each.node()) && Member.isHost(each.nodeAddress())) {
        members.add(each);
      } else {
        warn(
            each.node()
                + "/"
                + each.id()
                + " is left out: this instance's node has an invalid name or address; each must be"
                + " a host name or an IP address");
      }
    }
    Json.print(
        instances
            ? members
            : host == null ? AnsibleInventory.of(members) : AnsibleInventory.ofHost(members),
        out());
  }

  private List<Member> read(String target) {
    List<Member> members = new ArrayList<>();
    Map<Object, Object> known = new HashMap<>();
    try (Progress progress = Progress.on(err())) {
      client()
          .forEach(
              target,
              Member.class,
              progress.counting("Instances read", each -> members.add(each.sharing(known))));
    }
    return members;
  }
}
