package io.discovery.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/** The list of verbs in the help, grouped by task. In each group, the most used verb is first. */
final class HelpGroups {
  private record Group(String heading, String verbs) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group("Find a fault", "status why timeline history doctor monitor debug"),
          new Group(
              "Services", "catalog consumers services external reservations inventory template"),
          new Group("Changes and maintenance", "rolling fleet maint drain retire"),
          new Group("Notifications", "notify ack silence"),
          new Group("Keys, locks and events", "kv git lock watch event"),
          new Group("The agent", "agent reload restart info version"),
          new Group("Configuration files", "validate convert schema"),
          new Group("The cluster", "members operator snapshot join leave force-leave rtt"),
          new Group("Security", "acl keyring keygen"),
          new Group("Move from Consul", "import compare"));

  private static final int INDENT = 2;

  private HelpGroups() {}

  static String of(Help root) {
    Map<String, Help> remaining = new LinkedHashMap<>(root.subcommands());
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      text.append(take(root, group, remaining));
    }
    Group others = new Group("Other commands", String.join(" ", remaining.keySet()));
    return text + take(root, others, remaining);
  }

  /** Removes the verbs of the group from the remaining ones, and returns their section. */
  private static String take(Help root, Group group, Map<String, Help> remaining) {
    int names =
        INDENT + root.subcommands().keySet().stream().mapToInt(String::length).max().orElse(0);
    int width = root.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            root.colorScheme(),
            new Column(names, INDENT, Column.Overflow.SPAN),
            new Column(width - names, INDENT, Column.Overflow.WRAP));
    for (String name : group.verbs().split(" ", -1)) {
      Help verb = remaining.remove(name);
      if (verb != null) {
        String[] description = verb.commandSpec().usageMessage().description();
        table.addRowValues(
            verb.commandNamesText(", "),
            root.colorScheme().text(description.length == 0 ? "" : description[0]));
      }
    }
    return table.rowCount() == 0 ? "" : "\n" + group.heading() + ":\n" + table;
  }
}
