package io.discovery.backend;

import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.Failures;
import io.discovery.rpc.Reply;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A command that has no result. */
public final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What the caller may assume about the command. */
  public enum Kind {
    /** Not applied, and will not be: there is no leader. */
    NO_LEADER,
    /** Not applied, and will not be: no server can be reached. */
    NO_SERVER,
    /** Not applied, and will not be: too many requests are in progress. */
    BUSY,
    /** Not applied, and will not be: the log cannot grow, and a retry does not help. */
    STORAGE_FULL,
    /** Not applied, and never will be: the command is too large for a log entry. */
    TOO_LARGE,
    /** Not applied, and will not be: not all servers of the cluster support the command. */
    UNSUPPORTED,
    /** Not applied, and will not be: the command is invalid in the current state. */
    REFUSED,
    /** The command may or may not be applied. */
    INDETERMINATE
  }

  private final Kind kind;
  private final RefusalCode code;

  public CommandFailure(Kind kind, String message) {
    this(kind, RefusalCode.OTHER, message);
  }

  /** Passes on the cause and the message of a call that was not done. */
  public CommandFailure(Kind kind, Reply reply) {
    this(kind, reply.code(), reply.text());
  }

  private CommandFailure(Kind kind, RefusalCode code, String message) {
    // No stack trace: without a leader, every request fails here again and again.
    super(message, null, /* enableSuppression= */ true, /* writableStackTrace= */ false);
    this.kind = kind;
    this.code = code;
  }

  /** Creates a refusal whose cause the caller must know. */
  public static CommandFailure refused(RefusalCode code, String message) {
    return new CommandFailure(Kind.REFUSED, code, message);
  }

  /** Creates the failure with Consul's words, which clients recognize. */
  public static CommandFailure noLeader() {
    return new CommandFailure(Kind.NO_LEADER, "No cluster leader");
  }

  public Kind kind() {
    return kind;
  }

  public RefusalCode code() {
    return code;
  }

  /** The cause with which a stage has failed. */
  public static RefusalCode codeOf(@Nullable Throwable failure) {
    return Failures.cause(failure) instanceof CommandFailure known ? known.code : RefusalCode.OTHER;
  }

  /** Whether a stage has failed with a failure of that kind. */
  public static boolean is(@Nullable Throwable failure, Kind kind) {
    return Failures.cause(failure) instanceof CommandFailure known && known.kind == kind;
  }

  /** Whether the servers work, but do not accept this command. They may accept others. */
  public static boolean isRefusal(@Nullable Throwable failure) {
    return is(failure, Kind.REFUSED)
        || is(failure, Kind.STORAGE_FULL)
        || is(failure, Kind.TOO_LARGE);
  }

  /** Blocks until the stage completes. A failure of this type is thrown without its wrapper. */
  public static <T extends @Nullable Object> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof CommandFailure failure ? failure : e;
    }
  }
}
