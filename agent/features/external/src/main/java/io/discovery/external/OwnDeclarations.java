package io.discovery.external;

import io.discovery.api.parts.AgentParts;
import io.discovery.config.declarations.DeclarationSync;
import io.discovery.config.declarations.DeclarationSync.Executors;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedValues;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import io.discovery.runtime.Threads;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps what the catalog has of this server's declarations up to date. Any thread. */
final class OwnDeclarations {
  private static final System.Logger LOG = System.getLogger("io.discovery.external");

  private final String node;
  private final DeclarationSync sync;
  private List<ExternalDeclaration> ofFiles = List.of();
  private @Nullable Set<String> broken;

  /** Null until the catalog has been searched: an empty list would withdraw them. */
  private @Nullable List<ExternalDeclaration> registered;

  /** Writes nothing before it has both kinds of declarations. */
  OwnDeclarations(AgentParts agent) {
    node = agent.node();
    sync =
        new DeclarationSync(
            agent.catalog(),
            new ExternalState.Externals(),
            "external services",
            LOG,
            Executors.SHARED);
    var _ = agent.backend().ready().thenRunAsync(sync::caughtUp, Threads.SHARED);
  }

  synchronized void use(FollowedValues files) {
    Entries<ExternalDeclaration> entries = files.get(ExternalKeys.SERVICES);
    ofFiles = entries.all();
    // A file that cannot be read or parsed counts as broken for all that it may declare.
    broken = new HashSet<>(files.get(AccessKeys.POLICIES).brokenPaths());
    broken.addAll(entries.refusedFiles());
    declare();
  }

  synchronized void useRegistered(List<ExternalDeclaration> checks) {
    registered = checks;
    declare();
  }

  private void declare() {
    Set<String> paths = broken;
    if (paths == null || registered == null) {
      return;
    }
    List<ExternalService> own =
        Stream.concat(ofFiles.stream(), registered.stream())
            .map(ExternalDeclaration::declared)
            .toList();
    sync.use(state -> {
      ExternalCommands.Declare command =
          ExternalState.in(state)
              .difference(node, own, file -> DeclarationSync.isBroken(file, paths));
      long missing =
          own.stream()
              .filter(each -> !ExternalState.in(state).entries().containsKey(each.key()))
              .count();
      if (command.isEmpty() && missing > 0) {
        LOG.log(
            System.Logger.Level.WARNING,
            "cannot register %d of the external services that this server declares, because a datacenter can have at most %d"
                .formatted(missing, ExternalState.MAX_ENTRIES));
      }
      return new DeclarationSync.Declaration(
          command,
          command.isEmpty(),
          () ->
              LOG.log(
                  System.Logger.Level.INFO,
                  "external services declared changed=%d withdrawn=%d"
                      .formatted(command.changed().size(), command.withdrawn().size())));
    });
  }

  void close() {
    sync.close();
  }
}
