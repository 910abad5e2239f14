package io.discovery.rpc;

import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.wire.Response;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a call.
 *
 * @param encoding returns the result, or a message for operators. It may encode them when the reply
 *     is written: a copy for each of thousands of waiting calls would stay in memory as long as the
 *     call
 * @param code the cause, if the call was not done
 */
public record Reply(Status status, Supplier<byte[]> encoding, RefusalCode code) {
  /** The reply of a server that knows no leader. Clients recognize Consul's words. */
  public static final Reply NO_LEADER = of(Status.NOT_LEADER, "No cluster leader");

  /** Creates a reply whose status says all that the caller needs. */
  public Reply(Status status, Supplier<byte[]> encoding) {
    this(status, encoding, RefusalCode.OTHER);
  }

  /** Creates a reply whose body is encoded already. */
  public Reply(Status status, byte[] body) {
    this(status, () -> body);
  }

  /** Returns the encoded body. */
  public byte[] body() {
    return encoding.get();
  }

  /** The outcome of a call. */
  public enum Status {
    /** Successful. */
    DONE(1),
    /** Not done: this server is not the leader. The body is a message for operators, or empty. */
    NOT_LEADER(2),
    /** Not done: too many requests are in progress. */
    BUSY(3),
    /** Not done: the storage is full. */
    STORAGE_FULL(4),
    /** Not done, and never will be: the request is too large. */
    TOO_LARGE(5),
    /** Not done: not all servers support the request. */
    UNSUPPORTED(6),
    /** Not done, and never will be: the request is invalid. */
    REFUSED(7),
    /** The request may or may not be done. */
    UNKNOWN(8);

    final int code;

    Status(int code) {
      this.code = code;
    }

    static Status of(int code) {
      for (Status each : values()) {
        if (each.code == code) {
          return each;
        }
      }
      throw new IllegalArgumentException("a reply has the unknown status " + code);
    }
  }

  static Reply of(Response response) {
    Reply reply = new Reply(Status.of(response.getStatus()), response.getBody().toByteArray());
    return reply.isDone() ? reply : reply.withCode(RefusalCode.received(response.getRefusalCode()));
  }

  /** Creates a reply with a text as its body. */
  public static Reply of(Status status, String text) {
    return new Reply(status, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Creates the reply to a successful call. */
  public static Reply done(byte[] body) {
    return new Reply(Status.DONE, body);
  }

  /** Creates the reply to an invalid call. */
  public static Reply refused(@Nullable String why) {
    return of(Status.REFUSED, String.valueOf(why));
  }

  /** Creates a refusal whose cause the caller must know. */
  public static Reply refused(RefusalCode code, String why) {
    return refused(why).withCode(code);
  }

  /** Creates the reply to a call that its decoder or handler has refused. */
  public static Reply invalid(IllegalArgumentException failure) {
    Reply reply = refused(failure.getMessage());
    return failure instanceof RefusedCall refused ? reply.withCode(refused.code()) : reply;
  }

  /** Returns this failure with that cause. */
  public Reply withCode(RefusalCode cause) {
    return new Reply(status, encoding, cause);
  }

  /** Returns this reply as the result of a handler that answers at once. */
  public CompletionStage<Reply> now() {
    return CompletableFuture.completedStage(this);
  }

  /** Whether the call was successful. */
  public boolean isDone() {
    return status == Status.DONE;
  }

  /** Whether the call was not done, but another server may do it. */
  public boolean isForAnotherServer() {
    return status == Status.BUSY || status == Status.NOT_LEADER;
  }

  /** Whether the other agent's version lacks the method. */
  public boolean isUnknownMethod() {
    return status == Status.REFUSED && code == RefusalCode.UNKNOWN_METHOD;
  }

  /** Returns the body as text. */
  public String text() {
    return new String(body(), StandardCharsets.UTF_8);
  }
}
