package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code members}: the members of the cluster. */
@Command(name = "members", description = "Lists the members of the cluster.")
public final class MembersCommand extends ApiVerb {
  /** Serf's member status by number. */
  private static final List<String> STATUS = List.of("none", "alive", "leaving", "left", "failed");

  @Option(names = "-detailed", description = "Prints all tags.")
  private boolean detailed;

  @Option(names = "-wan", description = "Lists the servers of all datacenters.")
  private boolean wan;

  @Option(
      names = "-status",
      paramLabel = "<regexp>",
      description = "Only members whose status matches.")
  private String status = ".*";

  @Override
  protected void run() {
    Pattern wanted;
    try {
      wanted = Pattern.compile("^(" + status + ")$");
    } catch (PatternSyntaxException e) {
      throw usageError("-status is not a regular expression: " + e.getDescription());
    }
    List<Value> members =
        JsonValues.items(
                client().get("/v1/agent/members?segment=_all" + (wan ? "&wan=1" : "")).json())
            .stream()
            .filter(member -> wanted.matcher(statusOf(member)).matches())
            .sorted(Comparator.comparing(member -> JsonValues.text(member, "Name")))
            .toList();
    if (members.isEmpty()) {
      setExitStatus(2);
      return;
    }
    Columns table = detailed ? withTags(members) : standard(members);
    table.print(out());
  }

  private static Columns standard(List<Value> members) {
    Columns table = new Columns("Node", "Address", "Status", "Type", "Build", "Protocol", "DC");
    for (Value member : members) {
      Value tags = JsonValues.member(member, "Tags");
      String role = tags == null ? "" : JsonValues.text(tags, "role");
      table.row(
          JsonValues.text(member, "Name"),
          address(member),
          statusOf(member),
          switch (role) {
            case "consul" -> "server";
            case "node" -> "client";
            default -> "unknown";
          },
          tags == null ? "" : JsonValues.text(tags, "build").replaceFirst(":.*", ""),
          tags == null ? "" : JsonValues.text(tags, "vsn"),
          tags == null ? "" : JsonValues.text(tags, "dc"));
    }
    return table;
  }

  private static Columns withTags(List<Value> members) {
    Columns table = new Columns("Node", "Address", "Status", "Tags");
    for (Value member : members) {
      table.row(
          JsonValues.text(member, "Name"),
          address(member),
          statusOf(member),
          JsonValues.pairs(JsonValues.member(member, "Tags"), ","));
    }
    return table;
  }

  private static String address(Value member) {
    String ip = JsonValues.text(member, "Addr");
    return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + JsonValues.text(member, "Port");
  }

  private static String statusOf(Value member) {
    String number = JsonValues.text(member, "Status");
    for (int i = 0; i < STATUS.size(); i++) {
      if (number.equals(Integer.toString(i))) {
        return STATUS.get(i);
      }
    }
    return "none";
  }
}
