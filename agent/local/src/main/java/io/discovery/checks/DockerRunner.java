package io.discovery.checks;

import io.discovery.checks.process.OutputTail;
import io.discovery.checks.process.ProcessResult;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program in a container through the API of the Docker engine ({@code /containers/ID/exec},
 * {@code /exec/ID/start}, {@code /exec/ID/json}) over its socket, and evaluates the exit code like
 * that of a script.
 *
 * <p>The engine cannot end a program that it has started. A program that exceeds its timeout
 * continues in its container until it ends by itself.
 */
final class DockerRunner {
  private static final String DEFAULT_SOCKET = "/var/run/docker.sock";
  private static final String UNIX = "unix://";

  /** Longest response of the engine other than a program's output, bytes. */
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;

  /** Each part of the output begins with its stream, three zero bytes and its length. */
  private static final int HEADER = 8;

  private final Dialer dialer;
  private final SocketAddress socket;

  /**
   * @param host the value of {@code DOCKER_HOST}
   */
  DockerRunner(Dialer dialer, @Nullable String host) {
    String path = host != null && host.startsWith(UNIX) ? host.substring(UNIX.length()) : "";
    this.dialer = dialer;
    this.socket = SocketAddress.domainSocketAddress(path.isEmpty() ? DEFAULT_SOCKET : path);
  }

  /** The engine refused a request. */
  private static final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
      super(message, null, false, false);
    }
  }

  /**
   * @param maxOutput how many bytes at the end of the output are kept
   */
  void run(CheckKind.Docker docker, int maxOutput, NetworkProbe<CheckResult> probe) {
    OutputTail tail = new OutputTail(maxOutput);
    String container = docker.container();
    probe.onTimeout(() -> {
      String output = tail.text();
      String why = "Timed out waiting for a result from container " + container;
      return redacted(CheckResult.critical(output.isEmpty() ? why : why + "\n\n" + output), docker);
    });
    JsonObject exec =
        JsonObject.of("AttachStdout", true, "AttachStderr", true, "Cmd", docker.command().reveal());
    JsonObject start = JsonObject.of("Detach", false);
    send(probe, "/containers/" + container + "/exec", exec, _ -> {})
        .compose(DockerRunner::id)
        .compose(id ->
            // This response is the output of the program, and ends with it.
            send(probe, "/exec/" + id + "/start", start, new Frames(tail)::add)
                .compose(_ -> send(probe, "/exec/" + id + "/json", null, _ -> {})))
        .compose(DockerRunner::exitCode)
        .map(code -> ScriptRunner.evaluate(new ProcessResult.Exited(code, tail.text())))
        .otherwise(e -> CheckResult.critical("docker " + container + ": " + reason(e)))
        .onSuccess(result -> probe.end(redacted(result, docker)));
  }

  /** The engine names a program that it cannot start, which may be a whole command. */
  private static CheckResult redacted(CheckResult result, CheckKind.Docker docker) {
    CommandLine command = docker.command();
    String output = result.output().replace(command.reveal().getFirst(), command.program());
    return ScriptRunner.redacted(new CheckResult(result.status(), output), command);
  }

  private String reason(Throwable e) {
    return e instanceof Refusal
        ? String.valueOf(e.getMessage())
        : "cannot reach the Docker engine at "
            + socket.path()
            + ": "
            + e.getMessage()
            + "; check that Docker is running and that the agent's user has access to the socket";
  }

  private static Future<String> id(EngineResponse answer) {
    return switch (answer.status()) {
      case 201 ->
          answer.member("Id") instanceof String id
              ? Future.succeededFuture(id)
              : refused("the engine's response has no Id");
      case 404 -> refused("there is no such container");
      case 409 -> refused("the container is paused or stopped");
      default -> refused(answer.errorMessage());
    };
  }

  private static Future<Integer> exitCode(EngineResponse answer) {
    return answer.status() == 200 && answer.member("ExitCode") instanceof Number code
        ? Future.succeededFuture(code.intValue())
        : refused("the program's exit status is unknown: " + answer.errorMessage());
  }

  private static <T> Future<T> refused(String why) {
    return Future.failedFuture(new Refusal(why));
  }

  /** Removes the headers from the engine's output stream. */
  private static final class Frames {
    private final OutputTail tail;
    private final byte[] header = new byte[HEADER];
    private int headerBytes;
    private long remaining;

    Frames(OutputTail tail) {
      this.tail = tail;
    }

    void add(Buffer part) {
      int at = 0;
      while (at < part.length()) {
        if (remaining == 0) {
          header[headerBytes++] = part.getByte(at++);
          if (headerBytes == HEADER) {
            headerBytes = 0;
            remaining = Buffer.buffer(header).getUnsignedInt(HEADER - Integer.BYTES);
          }
        } else {
          int length = (int) Math.min(remaining, part.length() - at);
          tail.add(part.getBytes(at, at + length), length);
          at += length;
          remaining -= length;
        }
      }
    }
  }

  /** A response of the engine. */
  private record EngineResponse(int status, Buffer body) {
    @Nullable Object member(String name) {
      try {
        return body.toJsonValue() instanceof JsonObject object ? object.getValue(name) : null;
      } catch (DecodeException e) {
        return null;
      }
    }

    /** The engine's error message, or its status if it sent none. */
    String errorMessage() {
      return member("message") instanceof String text
          ? text
          : "the engine responded with status " + status;
    }
  }

  /** Sends POST, or GET if there is no body. */
  private Future<EngineResponse> send(
      NetworkProbe<CheckResult> probe,
      String path,
      @Nullable JsonObject body,
      Consumer<Buffer> output) {
    if (probe.over()) {
      return refused("cancelled");
    }
    RequestOptions options =
        new RequestOptions()
            .setServer(socket)
            .setHost("docker")
            .setPort(80)
            .setMethod(body == null ? HttpMethod.GET : HttpMethod.POST)
            .setURI(path)
            .putHeader("Content-Type", "application/json")
            .setConnectTimeout(probe.remaining());
    return dialer
        .client(Dialer.Http.DOCKER)
        .request(options)
        .compose(request -> {
          probe.closeAtEnd(request);
          return body == null ? request.send() : request.send(body.toBuffer());
        })
        .compose(response -> read(response, output));
  }

  private static Future<EngineResponse> read(HttpClientResponse response, Consumer<Buffer> output) {
    Promise<EngineResponse> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response.handler(part -> {
      output.accept(part);
      if (body.length() + part.length() <= MAX_RESPONSE_BYTES) {
        body.appendBuffer(part);
      }
    });
    response.exceptionHandler(whole::tryFail);
    response.endHandler(_ -> whole.tryComplete(new EngineResponse(response.statusCode(), body)));
    return whole.future();
  }
}
