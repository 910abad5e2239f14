package io.discovery.api.http;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.local.LocalAgent;
import io.discovery.os.Failures;
import io.discovery.runtime.StorageFull;
import io.discovery.serf.GossipFailure;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

/** A request that is answered with an error: a status and a sentence for the user. */
public final class HttpProblem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Consul's words: from them, clients conclude that they need no token. */
  public static final String NO_ACL = "ACL support disabled";

  private final int status;
  private final RefusalCode code;

  public HttpProblem(int status, String responseText) {
    this(status, RefusalCode.OTHER, responseText);
  }

  public HttpProblem(int status, RefusalCode code, String responseText) {
    super(responseText, null, false, false);
    this.status = status;
    this.code = code;
  }

  /** A request that is invalid in any state of the agent. */
  public static HttpProblem bad(String responseText) {
    return new HttpProblem(400, responseText);
  }

  /**
   * A request that Consul refuses with a server error: clients recognize such refusals by the
   * status.
   */
  public static HttpProblem asConsul(String responseText) {
    return new HttpProblem(500, responseText);
  }

  /** Consul's status and words, after which clients retry. */
  public static HttpProblem noLeader() {
    return new HttpProblem(500, "No cluster leader");
  }

  public static HttpProblem denied(String why) {
    return new HttpProblem(403, RefusalCode.PERMISSION_DENIED, AccessControl.DENIED + ": " + why);
  }

  public static HttpProblem notFound(String responseText) {
    return new HttpProblem(404, responseText);
  }

  /**
   * The answer for a failure. Every failure with a known cause has a case here; any other is a bug
   * of the agent.
   */
  public static RuntimeException of(Throwable failure) {
    Throwable cause = Objects.requireNonNull(Failures.cause(failure));
    String message = String.valueOf(cause.getMessage());
    return switch (cause) {
      case HttpProblem problem -> problem;
      case CommandFailure command when command.code().isDenial() ->
          new HttpProblem(403, command.code(), message);
      case CommandFailure command ->
          switch (command.kind()) {
            case NO_LEADER -> noLeader();
            case NO_SERVER -> new HttpProblem(500, message);
            // Patroni retries only after 500. After another status it demotes its primary.
            case BUSY -> new HttpProblem(500, "the request cannot be handled now: " + message);
            // RFC 4918, Insufficient Storage: clients of Consul do not retry after it.
            case STORAGE_FULL -> new HttpProblem(507, message);
            case TOO_LARGE -> new HttpProblem(413, message);
            case UNSUPPORTED -> new HttpProblem(503, RefusalCode.UNSUPPORTED, message);
            case REFUSED -> HttpProblem.bad(message);
            case INDETERMINATE ->
                new HttpProblem(
                    500,
                    "the write may or may not take effect ("
                        + message
                        + "); read the current state before you retry");
          };
      case GossipFailure _ -> new HttpProblem(500, message);
      case LocalAgent.NotPersisted notPersisted ->
          new HttpProblem(notPersisted.getCause() instanceof StorageFull ? 507 : 500, message);
      case StorageFull _ -> new HttpProblem(507, message);
      case RejectedExecutionException _ -> new HttpProblem(503, message);
      case LocalAgent.Refusal refusal ->
          refusal.unknown() ? HttpProblem.notFound(message) : HttpProblem.bad(message);
      default -> new IllegalStateException(cause);
    };
  }

  public int status() {
    return status;
  }

  public RefusalCode code() {
    return code;
  }

  /** The answer to the request. */
  public ResponseContent content() {
    return ResponseContent.text(status, responseText()).withRefusal(code);
  }

  public String responseText() {
    String message = getMessage();
    return message == null ? "" : message;
  }
}
