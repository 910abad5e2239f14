package io.discovery.local;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.localstate.CommandOutcome;
import io.discovery.os.Failures;
import org.jspecify.annotations.Nullable;

/** Converts the result of a command for the local state. */
public final class CommandOutcomes {
  private CommandOutcomes() {}

  /** Converts the result of a stage: exactly one of the arguments is not null. */
  public static CommandOutcome of(
      CatalogAccess.@Nullable Applied applied, @Nullable Throwable failure) {
    if (applied == null) {
      return new CommandOutcome.Failed(
          failure == null ? "no result" : Failures.reason(failure),
          CommandFailure.isRefusal(failure));
    }
    return switch (applied.result()) {
      case Command.Result.Done _, Command.Result.Conflict _ ->
          new CommandOutcome.Done(applied.index());
      case Command.Result.Refused refused ->
          new CommandOutcome.Refused(refused.code(), refused.why());
    };
  }
}
