package io.discovery.cli.operator;

import io.discovery.agent.Features;
import io.discovery.catalog.Snapshot;
import io.discovery.command.ApiException;
import io.discovery.command.Verb;
import io.discovery.os.FileFailure;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import io.discovery.server.recovery.RecoveredCluster;
import io.discovery.server.recovery.SurvivingDataDirectory;
import io.discovery.server.replica.SurvivingState;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code operator recover}: rebuilds a cluster that has lost most of its servers for good. */
@Command(
    name = "recover",
    description = {
      "Rebuilds the cluster as a single server. Use it if a majority of the servers is permanently"
          + " lost.",
      "First stop the agent on this machine. Pass its data directory as the first argument. If you"
          + " have copies of other servers' data directories, pass them as further arguments. The"
          + " command shows the state of each directory, selects the most complete one, and asks"
          + " before it changes anything.",
      "The first directory becomes the data directory of the new cluster. Its old"
          + " Raft log is kept; the other directories are only read.",
      "The other servers join again by themselves if their data directories are empty."
    })
final class OperatorRecoverCommand extends Verb {

  @Option(
      names = "-yes",
      description = "Does not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

  @Parameters(
      arity = "0..*",
      paramLabel = "DATA-DIR",
      description =
          "Data directory of this server, optionally followed by copies of other servers' data"
              + " directories.")
  private List<Path> directories = new ArrayList<>();

  @Override
  protected void run() {
    if (directories.isEmpty()) {
      throw usageError("Specify the data directory of this server, such as /var/lib/discovery.");
    }
    try {
      recover(out());
    } catch (IOException | IllegalArgumentException e) {
      throw new ApiException("Nothing was changed: " + e.getMessage());
    }
  }

  private void recover(PrintWriter out) throws IOException {
    List<SurvivingDataDirectory> found = new ArrayList<>();
    for (int i = 0; i < directories.size(); i++) {
      try {
        found.add(SurvivingDataDirectory.read(directories.get(i)));
        show(found.getLast(), out);
      } catch (IOException e) {
        if (directories.size() == 1) {
          throw e;
        }
        out.println(e.getMessage());
      }
      out.println();
    }
    if (found.isEmpty()) {
      throw new IOException("none of the directories has a usable Raft log");
    }
    ClusterRecovery recovery =
        ClusterRecovery.of(found.stream().map(SurvivingDataDirectory::survivor).toList());
    SurvivingDataDirectory best =
        found.stream()
            .filter(each -> each.survivor().equals(recovery.best()))
            .findFirst()
            .orElseThrow();
    SurvivingState state = new SurvivingState(best.survivingLog(), Features.parts(Features.ALL));
    explain(recovery, found, state.snapshot(), out);
    if (!confirmed(out)) {
      return;
    }
    RecoveredCluster rebuilt;
    try {
      rebuilt = RecoveredCluster.in(directories.getFirst(), recovery, best, state);
    } catch (IOException e) {
      // The new log may already be in place, so "nothing was changed" could be false.
      throw new ApiException(
          "The recovery has failed: %s. No Raft log was deleted. Correct the error. If the data directory now has raft.rebuilt but no raft, start the agent, which completes the recovery. Otherwise remove raft.rebuilt if it exists, and run this command again."
              .formatted(FileFailure.why(e)));
    }
    out.println();
    out.println("Cluster " + rebuilt.identity().cluster() + " is ready. Start the agent now.");
    rebuilt.kept().ifPresent(kept -> out.println("The old Raft log is kept in " + kept + "."));
  }

  private static void show(SurvivingDataDirectory survivor, PrintWriter out) {
    SurvivingServer server = survivor.survivor();
    Member self = server.members().find(server.server());
    String address = self == null || self.address().isEmpty() ? "" : " at " + self.address();
    out.println(survivor.directory());
    out.println("  server   " + server.server() + address);
    out.println("  cluster  " + server.cluster());
    out.println(
        "  log      ends with entry %d of term %d"
            .formatted(server.lastIndex(), server.lastTerm()));
    List<String> findings = survivor.survivingLog().findings();
    if (findings.isEmpty()) {
      out.println("  state    complete: no damage found");
    }
    findings.forEach(each -> out.println("  state    " + each));
  }

  private void explain(
      ClusterRecovery recovery,
      List<SurvivingDataDirectory> found,
      Snapshot state,
      PrintWriter out) {
    out.println("The most complete state is in " + recovery.best().place() + ":");
    out.println(
        "  %d nodes, %d services, %d keys, %d sessions; last write at %s, or later if all servers were ever down"
            .formatted(
                state.registry().nodes().size(),
                state.registry().services().size(),
                state.kv().entries().size(),
                state.sessions().all().size(),
                Instant.ofEpochMilli(state.clusterTime()).truncatedTo(ChronoUnit.SECONDS)));
    out.println();
    int voters = recovery.best().members().voters().size();
    int complete = voters - recovery.missing().size();
    if (recovery.lossless()) {
      out.println(
          ("Nothing that was acknowledged is lost: the data directories of %d of the %d servers are"
                  + " complete, which is a majority.")
              .formatted(complete, voters));
      out.println(
          "This is only true if each data directory was copied after its server had stopped.");
    } else {
      out.println(
          ("The last acknowledged writes may be lost: only %d of %d servers %s a complete data"
               + " directory here, and the others may have stored later writes. Usually only writes"
               + " just before the failure are affected.")
              .formatted(complete, voters, complete == 1 ? "has" : "have"));
      out.println(
          "If you can still read the data directory of a server listed below, copy it here and"
              + " pass it as a further argument:");
      recovery.missing().stream()
          .filter(each -> !each.id().equals(recovery.best().server()))
          .forEach(each -> out.println("  %s (server %s)".formatted(each.address(), each.id())));
    }
    for (SurvivingDataDirectory each : found) {
      long more = each.survivor().lastIndex() - recovery.best().lastIndex();
      if (more > 0) {
        out.println(
            ("%s was not selected, although its Raft log has %d more entries. Those entries come"
                 + " from an earlier Raft term and were never acknowledged, so they are dropped.")
                .formatted(each.directory(), more));
      }
    }
    out.println();
    out.println(
        ("A new cluster with one server will be created in %s, from the most complete state shown"
                + " above. The other servers of the old cluster do not belong to the new cluster.")
            .formatted(directories.getFirst()));
    out.println(
        "To add one of them: stop its agent, move the directory \"raft\" out of its"
            + " data directory, and start the agent.");
  }

  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal again
  private boolean confirmed(PrintWriter out) {
    if (yes) {
      return true;
    }
    Console console = System.console();
    if (console == null || !console.isTerminal()) {
      out.println("Nothing was changed. To rebuild the cluster, run this command again with -yes.");
      return false;
    }
    out.flush();
    String answer = console.readLine("%nRebuild the cluster? (yes or no) ");
    boolean confirmed = answer != null && answer.strip().toLowerCase(Locale.ROOT).equals("yes");
    if (!confirmed) {
      out.println("Nothing was changed.");
    }
    return confirmed;
  }
}
