package io.discovery.cli.members;

import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.StatusText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code members}: the members of the cluster. */
@Command(name = "members", description = "Lists the members of the cluster.")
public final class MembersCommand extends ApiVerb {
  /** Serf's member status by number. */
  private static final List<String> STATUS = List.of("none", "alive", "leaving", "left", "failed");

  @Mixin private FormatOption format;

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
    String path = "/v1/agent/members?segment=_all" + (wan ? "&wan=1" : "");
    List<MemberJson> members =
        client().get(path).list(MemberJson.class).stream()
            .filter(member -> wanted.matcher(statusOf(member)).matches())
            .sorted(Comparator.comparing(MemberJson::name))
            .toList();
    if (format.isJson()) {
      format.printJson(members);
    } else if (!members.isEmpty()) {
      (detailed ? withTags(members) : standard(members)).print(out());
    }
    if (members.isEmpty()) {
      setExitStatus(2);
    }
  }

  private static Columns standard(List<MemberJson> members) {
    Columns table = new Columns("Node", "Address", "Status", "Type", "Build", "Protocol", "DC");
    for (MemberJson member : members) {
      Map<String, String> tags = member.tags();
      table.row(
          member.name(),
          address(member),
          StatusText.of(statusOf(member)),
          switch (tags.getOrDefault("role", "")) {
            case "consul" -> "server";
            case "node" -> "client";
            default -> "unknown";
          },
          tags.getOrDefault("build", "").replaceFirst(":.*", ""),
          tags.getOrDefault("vsn", ""),
          tags.getOrDefault("dc", ""));
    }
    return table;
  }

  private static Columns withTags(List<MemberJson> members) {
    Columns table = new Columns("Node", "Address", "Status", "Tags");
    for (MemberJson member : members) {
      table.row(
          member.name(),
          address(member),
          StatusText.of(statusOf(member)),
          Columns.pairs(member.tags(), ","));
    }
    return table;
  }

  private static String address(MemberJson member) {
    String ip = member.addr();
    return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + member.port();
  }

  private static String statusOf(MemberJson member) {
    int number = member.status();
    return number >= 0 && number < STATUS.size() ? STATUS.get(number) : "none";
  }
}
