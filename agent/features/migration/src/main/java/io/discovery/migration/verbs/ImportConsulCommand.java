package io.discovery.migration.verbs;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.migration.consul.ConsulFailure;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code import consul}: copies what only Consul's servers have. */
@Command(
    name = "consul",
    description = {
      "Copies data from Consul: keys, prepared queries, policies, roles, tokens, and nodes that"
          + " have no agent. Lists what is not imported.",
      "Writes only what is missing, and deletes nothing. Exits with 1 if an entry"
          + " was refused, or if Consul's token lacks permission to read some"
          + " entries."
    })
final class ImportConsulCommand extends ApiVerb {
  @Mixin private ConsulAccess consul;

  @Option(
      names = "-from",
      paramLabel = "<address>",
      description = "Address of a Consul agent, such as http://127.0.0.1:8500.")
  private @Nullable String from;

  @Option(
      names = "-snapshot",
      paramLabel = "<file>",
      description = "File written by `consul snapshot save`, to use instead of -from.")
  private @Nullable Path snapshot;

  @Option(names = "-dry-run", description = "Prints what would be copied, and writes nothing.")
  private boolean dryRun;

  @Option(
      names = "-only",
      paramLabel = "<part>",
      split = ",",
      description =
          "Parts to import, separated by commas: keys, nodes, queries, acls. Default: all.")
  private List<String> only = List.of();

  @Option(names = "-detailed", description = "Lists each entry that is written or left out.")
  private boolean detailed;

  @Option(
      names = "-overwrite",
      description = "Replaces entries that have other content in discovery, even newer content.")
  private boolean overwrite;

  @Override
  protected void run() {
    Set<ConsulState.Part> parts = parts();
    if ((from == null) == (snapshot == null)) {
      throw usageError("Give either -from or -snapshot.");
    }
    ApiClient ours = ConsulAccess.requireDiscovery(client());
    ImportRun run = new ImportRun(ours, dryRun, detailed, overwrite, out());
    // Everything is read before anything is written.
    ConsulState state = read(parts, run);
    try {
      for (ConsulState.Part part : parts) {
        switch (part) {
          case KEYS -> new KeyImport(run).copy(state);
          case NODES -> new NodeImport(run).copy(state);
          case ACLS -> new AclImport(run).copy(state, System.currentTimeMillis());
          case QUERIES -> new QueryImport(run).copy(state);
        }
      }
      state.unsupported.forEach(run::omitted);
    } finally {
      run.print();
    }
    if (!state.hidden.isEmpty()) {
      throw new ApiException(
          ("The import is incomplete: the token for Consul lacks permission to read every %s."
               + " Consul silently omits what the token cannot read. Give a management token with"
               + " -consul-token-file.")
              .formatted(String.join(", ", state.hidden)));
    }
    failIf(run.hasRefusals());
  }

  private ConsulState read(Set<ConsulState.Part> parts, ImportRun run) {
    if (snapshot != null) {
      return ConsulSnapshot.read(snapshot);
    }
    try {
      return new ConsulStateReader(consul.client(String.valueOf(from)), run).read(parts);
    } catch (ConsulFailure e) {
      throw new ApiException("Nothing was imported: " + e.getMessage() + ".");
    }
  }

  private Set<ConsulState.Part> parts() {
    Set<ConsulState.Part> parts = EnumSet.noneOf(ConsulState.Part.class);
    for (String each : only) {
      try {
        parts.add(ConsulState.Part.valueOf(each.toUpperCase(Locale.ROOT)));
      } catch (IllegalArgumentException e) {
        throw usageError(
            "-only contains the unknown part \""
                + each
                + "\"; write \"keys\", \"nodes\", \"queries\" or \"acls\".");
      }
    }
    return parts.isEmpty() ? EnumSet.allOf(ConsulState.Part.class) : parts;
  }
}
