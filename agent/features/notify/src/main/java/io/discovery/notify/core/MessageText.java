package io.discovery.notify.core;

import io.discovery.catalog.registry.Check;
import io.discovery.document.shell.ShellWords;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.Incident;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts notifications into words, by two templates with variables such as {@code {{summary}}}. What
 * users wrote stays text: it is not searched for variables, and has no control characters.
 *
 * @param subject template of the subject
 * @param body template of the text
 */
public record MessageText(String subject, String body) {
  /** The templates unless the configuration has others. */
  public static final MessageText DEFAULT =
      new MessageText(
          "[{{severity}}] {{summary}}",
          """
          {{summary}}

          since       {{since}} ({{duration}} before this message)
          datacenter  {{datacenter}}

          {{details}}{{commands}}
          """);

  /** The variables of the templates. */
  public static final List<String> VARIABLES =
      List.of(
          "summary",
          "severity",
          "event",
          "services",
          "since",
          "duration",
          "datacenter",
          "details",
          "commands");

  /** Most instances or machines that one message describes. */
  public static final int MAX_ITEMS = 5;

  private static final Pattern VARIABLE = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");
  private static final int MAX_CHECKS = 3;
  private static final int MAX_OUTPUT_LINES = 10;
  private static final int MAX_LINE = 400;
  private static final int MAX_SUBJECT = 200;
  private static final int MAX_TEXT = 16_000;
  private static final int SERVICES_NAMED = 20;

  /** The variables of a template that do not exist. */
  public static Set<String> unknownVariables(String template) {
    Set<String> unknown = new TreeSet<>();
    VARIABLE.matcher(template).results().map(each -> each.group(1)).forEach(unknown::add);
    unknown.removeAll(VARIABLES);
    return unknown;
  }

  /**
   * Returns the finished message.
   *
   * @param findings for some items, lines such as cause and remedy that only their agents know
   */
  public AlertMessage render(
      Notification notification, String datacenter, Map<Item, List<String>> findings) {
    Incident incident = notification.incident();
    Incident.LastMessage last = incident.last();
    String event = notification.event().name().toLowerCase(Locale.ROOT);
    String severity =
        notification.event().endsIncident() ? "ok" : last.urgent() ? "urgent" : "warning";
    List<String> services =
        incident.services().stream().limit(SERVICES_NAMED).map(MessageText::line).toList();
    Map<String, String> values =
        Map.of(
            "summary",
                (notification.event() == Event.REMINDER ? "reminder: " : "") + line(last.summary()),
            "severity",
                notification.event() == Event.GONE ? "GONE" : severity.toUpperCase(Locale.ROOT),
            "event", event,
            "services", String.join(", ", services),
            "since", Phrases.time(incident.sinceMillis()),
            "duration", Phrases.duration(last.timeMillis() - incident.sinceMillis()),
            "datacenter", datacenter,
            "details", details(notification, findings),
            "commands", commands(notification));
    return new AlertMessage(
        incident.lastMessageId(),
        incident.id(),
        event,
        severity,
        services,
        incident.sinceMillis(),
        last.timeMillis(),
        cut(line(fill(subject, values)), MAX_SUBJECT),
        cut(fill(body, values), MAX_TEXT).stripTrailing() + "\n",
        incident.contacts());
  }

  private static String fill(String template, Map<String, String> values) {
    return VARIABLE
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), "")));
  }

  private static String details(Notification notification, Map<Item, List<String>> findings) {
    StringBuilder text = new StringBuilder();
    notification.notes().forEach(note -> text.append(printable(note)).append("\n\n"));
    List<Item> items = notification.items();
    for (Item item : items.subList(0, Math.min(items.size(), MAX_ITEMS))) {
      String name = item.id().isEmpty() ? item.node() : item.id() + " on " + item.node();
      text.append(line(name))
          .append(", since ")
          .append(Phrases.time(item.sinceMillis()))
          .append('\n');
      findings
          .getOrDefault(item, List.of())
          .forEach(
              each -> text.append("  ").append(cut(printable(each), 2 * MAX_LINE)).append('\n'));
      for (Check check : item.checks().subList(0, Math.min(item.checks().size(), MAX_CHECKS))) {
        if (check.type().equals(CatalogView.ABSENT)) {
          text.append(absence(item));
          quote(text, "notes", check.notes());
        } else {
          quote(
              text,
              "output of the check " + line(check.id()),
              check.output().isBlank() ? "(none)" : check.output());
          quote(text, "notes of the check " + line(check.id()), check.notes());
        }
      }
      text.append('\n');
    }
    if (items.size() > MAX_ITEMS) {
      List<String> others =
          items.subList(MAX_ITEMS, items.size()).stream().map(Item::node).toList();
      text.append("Also: ").append(printable(Phrases.list(others, SERVICES_NAMED))).append("\n\n");
    }
    return text.toString();
  }

  private static String absence(Item item) {
    return item.id().isEmpty()
        ? "  cause   its agent has stopped, and its services are still expected\n"
            + "  remedy  start the machine or its agent; if it is gone for good, run: "
            + ShellWords.of("discovery", "retire", line(item.node()))
            + "\n"
        : "  it has not registered since its machine returned\n";
  }

  private static void quote(StringBuilder text, String title, String quoted) {
    if (!quoted.isBlank()) {
      text.append("  ").append(title).append(":\n");
      quoted
          .lines()
          .limit(MAX_OUTPUT_LINES)
          .forEach(each -> text.append("    | ").append(line(each)).append('\n'));
    }
  }

  private static String commands(Notification notification) {
    Incident incident = notification.incident();
    if (notification.event().endsIncident() || incident.members().isEmpty()) {
      return "";
    }
    boolean ofService =
        incident.kind() == Incident.Kind.SERVICE
            || incident.kind() == Incident.Kind.ROLLOUT
            || incident.kind() == Incident.Kind.RISK;
    String name = line(ofService ? incident.services().getFirst() : incident.members().getFirst());
    return "Look further:  %s\nAcknowledge:   %s\n"
        .formatted(
            ofService ? ShellWords.of("discovery", "why", name) : "discovery members",
            ShellWords.of("discovery", "ack", name, "-reason", "TEXT"));
  }

  /** The text on one line of bounded length. */
  public static String line(String text) {
    return cut(printable(text), MAX_LINE);
  }

  private static String printable(String text) {
    return text.replaceAll(
        "[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]", " ");
  }

  private static String cut(String text, int most) {
    if (text.length() <= most) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(most - 1)) ? most - 1 : most)
        + "…";
  }
}
