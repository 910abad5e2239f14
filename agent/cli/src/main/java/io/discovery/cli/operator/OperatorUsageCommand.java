package io.discovery.cli.operator;

import io.discovery.api.model.OperatorJson.ServiceUsage;
import io.discovery.api.model.OperatorJson.UsageJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.VerbGroup;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code operator usage}: the size of the catalog. */
@Command(
    name = "usage",
    description = "Counts the services.",
    subcommands = OperatorUsageCommand.Instances.class)
final class OperatorUsageCommand extends VerbGroup {
  @Command(name = "instances", description = "Counts the services and their instances.")
  static final class Instances extends ApiVerb {
    @Mixin private FormatOption format;

    @Option(names = "-all-datacenters", description = "Counts in all datacenters.")
    private boolean global;

    @Option(names = "-billable", description = "Omits the service mesh counts, which are always 0.")
    private boolean billable;

    @Option(names = "-connect", description = "Prints only the service mesh counts.")
    private boolean connect;

    @Override
    protected void run() {
      if (billable && connect) {
        throw usageError("-billable and -connect cannot be combined");
      }
      UsageJson answer =
          client().get("/v1/operator/usage" + (global ? "?global" : "")).as(UsageJson.class);
      format.print(answer, () -> print(new TreeMap<>(answer.usage())));
      answer.unavailable().forEach((name, why) -> warn(name + " is not counted: " + why));
      failIf(!answer.unavailable().isEmpty());
    }

    private void print(Map<String, ServiceUsage> usage) {
      if (!connect) {
        printServices(usage);
      }
      if (!billable) {
        printMesh(usage);
      }
    }

    private void printServices(Map<String, ServiceUsage> usage) {
      long total = usage.values().stream().mapToLong(ServiceUsage::billableServiceInstances).sum();
      println("Billable Service Instances Total: " + total);
      usage.forEach((name, of) ->
          show(name + " Billable Service Instances: " + of.billableServiceInstances()));
      println("");
      println("Billable Services");
      Columns table = table("Services");
      usage.forEach((name, of) -> row(table, name, of.services(), of.billableServiceInstances()));
      if (global) {
        table.row("Total", usage.values().stream().mapToLong(ServiceUsage::services).sum(), total);
      }
      table.print(out());
      println("");
    }

    private void printMesh(Map<String, ServiceUsage> usage) {
      println("Connect Services");
      Columns table = table("Type");
      usage.forEach((name, of) ->
          new TreeMap<>(of.connectServiceInstances())
              .forEach((kind, instances) -> row(table, name, kind, instances)));
      table.print(out());
    }

    private Columns table(String first) {
      Columns table = Columns.plain();
      row(table, "Datacenter", first, "Service instances");
      return table;
    }

    private void row(Columns table, String datacenter, Object what, Object instances) {
      if (global) {
        table.row(datacenter, what, instances);
      } else {
        table.row(what, instances);
      }
    }
  }
}
