package io.discovery.checks;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
  private static final JsonFactory JSON = new JsonFactory();
  private static final String DEFAULT_SOCKET = "/var/run/docker.sock";
  private static final String UNIX = "unix://";

  /** Programs that run at the same time; the schedule of checks limits them further. */
  private static final int CONNECTIONS = 256;

  /** Longest response of the engine other than a program's output, bytes. */
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;

  /** Each part of the output begins with its stream, three zero bytes and its length. */
  private static final int HEADER = 8;

  private final Vertx vertx;
  private final SocketAddress socket;
  private @Nullable HttpClient client;

  DockerRunner(Vertx vertx) {
    String host = System.getenv("DOCKER_HOST");
    String path = host != null && host.startsWith(UNIX) ? host.substring(UNIX.length()) : "";
    this.vertx = vertx;
    this.socket = SocketAddress.domainSocketAddress(path.isEmpty() ? DEFAULT_SOCKET : path);
  }

  /** The engine refused a request. */
  private static final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    Refusal(String message) {
      super(message, null, false, false);
    }
  }

  private interface JsonBody {
    void to(JsonGenerator json) throws IOException;
  }

  /**
   * @param maxOutput how many bytes at the end of the output are kept
   */
  void run(CheckKind.Docker docker, int maxOutput, NetworkProbe probe) {
    OutputTail tail = new OutputTail(maxOutput);
    String container = docker.container();
    probe.onTimeout(
        () -> {
          String output = tail.text();
          String why = "No result in time from container " + container;
          return redacted(
              CheckResult.critical(output.isEmpty() ? why : why + "\n\n" + output), docker);
        });
    call(
            probe,
            HttpMethod.POST,
            "/containers/" + container + "/exec",
            json -> command(json, docker))
        .compose(DockerRunner::id)
        .compose(
            id ->
                output(probe, id, tail)
                    .compose(_ -> call(probe, HttpMethod.GET, "/exec/" + id + "/json", null)))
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
            + "; check that it runs and that the agent's user may use the socket";
  }

  private static void command(JsonGenerator json, CheckKind.Docker docker) throws IOException {
    json.writeBooleanField("AttachStdout", true);
    json.writeBooleanField("AttachStderr", true);
    json.writeArrayFieldStart("Cmd");
    for (String arg : docker.command().reveal()) {
      json.writeString(arg);
    }
    json.writeEndArray();
  }

  private static Future<String> id(EngineResponse answer) {
    return switch (answer.status()) {
      case 201 ->
          answer.member("Id") instanceof Value.Text id
              ? Future.succeededFuture(id.text())
              : refused("the engine's response has no Id");
      case 404 -> refused("there is no such container");
      case 409 -> refused("the container is paused or stopped");
      default -> refused(answer.errorMessage());
    };
  }

  private static Future<Integer> exitCode(EngineResponse answer) {
    return answer.status() == 200 && answer.member("ExitCode") instanceof Value.Num code
        ? Future.succeededFuture((int) Long.parseLong(code.digits()))
        : refused("the program's exit code is unknown: " + answer.errorMessage());
  }

  private static <T> Future<T> refused(String why) {
    return Future.failedFuture(new Refusal(why));
  }

  /** Starts the program. Completes at the end of its output. */
  private Future<EngineResponse> output(NetworkProbe probe, String id, OutputTail tail) {
    Frames frames = new Frames(tail);
    return send(
        probe,
        HttpMethod.POST,
        "/exec/" + id + "/start",
        json -> json.writeBooleanField("Detach", false),
        frames::add);
  }

  /** Removes the headers from the engine's output stream. */
  static final class Frames {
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
    @Nullable Value member(String name) {
      try {
        Value.Member member =
            JsonDocument.readObject("docker", body.getBytes()).members().get(name);
        return member == null ? null : member.value();
      } catch (DocumentException e) {
        return null;
      }
    }

    /** The engine's error message, or its status if it sent none. */
    String errorMessage() {
      return member("message") instanceof Value.Text text
          ? text.text()
          : "the engine responded with status " + status;
    }
  }

  private Future<EngineResponse> call(
      NetworkProbe probe, HttpMethod method, String path, @Nullable JsonBody body) {
    return send(probe, method, path, body, _ -> {});
  }

  private Future<EngineResponse> send(
      NetworkProbe probe,
      HttpMethod method,
      String path,
      @Nullable JsonBody body,
      Consumer<Buffer> output) {
    if (probe.over()) {
      return refused("cancelled");
    }
    RequestOptions options =
        new RequestOptions()
            .setServer(socket)
            .setHost("docker")
            .setPort(80)
            .setMethod(method)
            .setURI(path)
            .putHeader("Content-Type", "application/json")
            .setConnectTimeout(probe.remaining());
    return client()
        .request(options)
        .compose(
            request -> {
              probe.releaseAtEnd(
                  () -> {
                    var _ = request.connection().close();
                  });
              return body == null ? request.send() : request.send(json(body));
            })
        .compose(response -> read(response, output));
  }

  private static Future<EngineResponse> read(HttpClientResponse response, Consumer<Buffer> output) {
    Promise<EngineResponse> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response.handler(
        part -> {
          output.accept(part);
          if (body.length() + part.length() <= MAX_RESPONSE_BYTES) {
            body.appendBuffer(part);
          }
        });
    response.exceptionHandler(whole::tryFail);
    response.endHandler(_ -> whole.tryComplete(new EngineResponse(response.statusCode(), body)));
    return whole.future();
  }

  private static Buffer json(JsonBody part) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      part.to(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return Buffer.buffer(text.toString());
  }

  private synchronized HttpClient client() {
    HttpClient made = client;
    if (made == null) {
      made =
          vertx.createHttpClient(
              new HttpClientOptions().setKeepAlive(false),
              new PoolOptions().setHttp1MaxSize(CONNECTIONS));
      client = made;
    }
    return made;
  }

  synchronized void close() {
    if (client != null) {
      var _ = client.close();
    }
  }
}
