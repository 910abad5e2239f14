package io.discovery.cli.services;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.JsonValues;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import io.discovery.notify.NotifyCommand;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code why}: explains why DNS returns a service or not; cause and remedy come first. */
@Command(
    name = "why",
    description = {
      "Explains why DNS returns a service or not, and how to fix it.",
      "Exits with 0 if DNS returns the service, else with 1."
    })
public final class WhyCommand extends ApiVerb {
  private static final String STOPS = "stops";
  private static final Duration INCIDENTS_TIMEOUT = Duration.ofSeconds(2);

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Only the instances on this node, with details from its own agent.")
  private String node = "";

  @Option(names = "-tag", paramLabel = "<tag>", description = "Explains a query with this tag.")
  private String tag = "";

  @Option(names = "-all", description = "Shows each step, also for instances that DNS returns.")
  private boolean all;

  @Parameters(
      arity = "1",
      paramLabel = "SERVICE",
      description = "Name of the service, or the full DNS name of a query.")
  private String service;

  /** Operators often add options after the only argument. */
  @Override
  protected void configure(CommandLine parser) {
    parser.setStopAtPositional(false);
  }

  @Override
  protected void run() {
    Value explanation =
        client().get(ApiClient.path("/v1/agent/why/{}?node={}&tag={}", service, node, tag)).json();
    List<Value> instances = JsonValues.items(JsonValues.member(explanation, "Instances"));
    boolean excluded = cause(explanation) != null;
    long answered = excluded ? 0 : instances.stream().filter(WhyCommand::isAnswered).count();
    println(summary(JsonValues.text(explanation, "Service"), answered, instances.size()));
    commonCauses(out(), explanation);
    incidents(
        out(), JsonValues.text(explanation, "Service"), JsonValues.text(explanation, "Datacenter"));
    for (Value instance : instances) {
      out().println();
      print(out(), instance, all || instances.size() == 1);
    }
    failIf(answered == 0);
  }

  /** Only servers know them, and the explanation must not depend on a server. */
  private void incidents(PrintWriter out, String name, String datacenter) {
    try {
      NotifyCommand.print(
          client()
              .withReadTimeout(INCIDENTS_TIMEOUT)
              .get(
                  "/v1/notify/status?name="
                      + ApiClient.encode(name)
                      + (datacenter.isEmpty() ? "" : "&dc=" + ApiClient.encode(datacenter)))
              .json(),
          out);
    } catch (ApiException e) {
      // No server answers, or it has a version without notifications.
    }
  }

  private static String summary(String name, long answered, int instances) {
    if (answered == 0) {
      return name + " is NOT answered.";
    }
    return name + " is answered: " + answered + " of " + instances + " instances.";
  }

  private static boolean isAnswered(Value instance) {
    return JsonValues.text(instance, "Answered").equals("true");
  }

  private static @Nullable Value cause(Value of) {
    for (Value step : JsonValues.items(JsonValues.member(of, "Steps"))) {
      if (JsonValues.text(step, "Finding").equals(STOPS)) {
        return step;
      }
    }
    return null;
  }

  /** Prints the steps that concern all instances. */
  private static void commonCauses(PrintWriter out, Value explanation) {
    for (Value step : JsonValues.items(JsonValues.member(explanation, "Steps"))) {
      printCause(out, step);
    }
  }

  private static void printCause(PrintWriter out, Value step) {
    out.println("  cause    " + TerminalText.of(JsonValues.text(step, "Text")));
    String remedy = JsonValues.text(step, "Mend");
    if (!remedy.isEmpty()) {
      out.println("  remedy   " + TerminalText.of(remedy));
    }
  }

  @SuppressWarnings("ReferenceEquality") // the same step, not another one with equal content
  private static void print(PrintWriter out, Value instance, boolean whole) {
    Value cause = cause(instance);
    String address = JsonValues.text(instance, "Address");
    String id = JsonValues.text(instance, "ID");
    out.println(
        (id.isEmpty() ? "" : id + " on ")
            + JsonValues.text(instance, "Node")
            + (address.isEmpty() ? "" : " (" + address + ")")
            + (cause == null ? ": answered" : ": NOT answered"));
    if (cause != null) {
      printCause(out, cause);
    }
    for (Value step : JsonValues.items(JsonValues.member(instance, "Steps"))) {
      String finding = JsonValues.text(step, "Finding");
      if (whole || cause != null || finding.equals("note")) {
        out.printf(
            Locale.ROOT,
            "    %-4s  %-12s  %s%n",
            finding.equals(STOPS) ? "STOP" : finding.equals("fine") ? "ok" : finding,
            JsonValues.text(step, "Link"),
            step == cause ? "the cause above" : TerminalText.of(JsonValues.text(step, "Text")));
      }
    }
  }
}
