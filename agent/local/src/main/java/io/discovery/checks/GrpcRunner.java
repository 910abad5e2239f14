package io.discovery.checks;

import com.google.protobuf.StringValue;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs checks by gRPC's health checking protocol, {@code grpc.health.v1.Health/Check}. A check is
 * one HTTP/2 call with a message of one field in each direction, so it needs no library: the frames
 * follow gRPC's "HTTP/2 protocol mapping", the messages its {@code health.proto}.
 */
final class GrpcRunner {
  private static final String METHOD = "/grpc.health.v1.Health/Check";

  /** Each message begins with a flag and its length. */
  private static final int PREFIX = 5;

  /** Longest response that is read. A valid one has two bytes after the prefix. */
  private static final int MAX_RESPONSE_BYTES = 4096;

  /** The values of {@code ServingStatus}. */
  private static final List<String> STATUSES =
      List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");

  private static final int SERVING = 1;

  private GrpcRunner() {}

  static void run(Dialer dialer, CheckKind.Grpc grpc, NetworkProbe<CheckResult> probe) {
    HostPort to = new HostPort(grpc.host(), grpc.port());
    String what = grpc.service().isEmpty() ? to.toString() : to + "/" + grpc.service();
    dialer.requestHttp2(
        probe, to, grpc.useTls(), grpc.tls(), request -> send(grpc, what, request, probe));
  }

  private static CheckResult failed(String what, @Nullable String why) {
    return CheckResult.critical("gRPC check " + what + ": " + why);
  }

  private static void send(
      CheckKind.Grpc grpc,
      String what,
      HttpClientRequest request,
      NetworkProbe<CheckResult> probe) {
    probe.onTimeout(() -> failed(what, "no answer in time"));
    request
        .setMethod(HttpMethod.POST)
        .setURI(METHOD)
        .putHeader("content-type", "application/grpc")
        .putHeader("te", "trailers")
        .send(question(grpc.service()))
        .onSuccess(response -> receive(grpc, what, response, probe))
        .onFailure(e -> probe.end(failed(what, e.getMessage())));
  }

  /** {@code message HealthCheckRequest { string service = 1; }} has the form of a StringValue. */
  private static Buffer question(String service) {
    byte[] message = StringValue.of(service).toByteArray();
    return Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
  }

  private static void receive(
      CheckKind.Grpc grpc,
      String what,
      HttpClientResponse response,
      NetworkProbe<CheckResult> probe) {
    Buffer body = Buffer.buffer();
    response.exceptionHandler(e -> probe.end(failed(what, e.getMessage())));
    response.handler(part -> {
      body.appendBuffer(part);
      if (body.length() > MAX_RESPONSE_BYTES) {
        probe.end(failed(what, "the response is too long"));
      }
    });
    response.endHandler(_ -> {
      CheckResult result = evaluate(what, response, body);
      probe.end(
          Certificates.checkExpiry(
              grpc.tls(), response.request().connection().sslSession(), result));
    });
  }

  private static CheckResult evaluate(String what, HttpClientResponse response, Buffer body) {

    if (response.statusCode() != 200) {
      return failed(what, "HTTP " + response.statusCode() + " instead of gRPC");
    }
    String code = trailer(response, "grpc-status");
    if (!"0".equals(code)) {
      String message = trailer(response, "grpc-message");
      return failed(what, "rpc error: code " + code + (message == null ? "" : ", " + message));
    }
    int status = status(body);
    if (status == SERVING) {
      return new CheckResult(CheckStatus.PASSING, "gRPC check " + what + ": success");
    }
    String name = status < STATUSES.size() ? STATUSES.get(status) : String.valueOf(status);
    return CheckResult.critical("gRPC " + what + " serving status: " + name);
  }

  /** In a response without a message, the trailers are among the headers. */
  private static @Nullable String trailer(HttpClientResponse response, String name) {
    String trailer = response.getTrailer(name);
    return trailer == null ? response.getHeader(name) : trailer;
  }

  /** {@code message HealthCheckResponse { ServingStatus status = 1; }}; an absent status is 0. */
  private static int status(Buffer body) {
    return body.length() >= PREFIX + 2 && body.getByte(PREFIX) == 0x08
        ? body.getUnsignedByte(PREFIX + 1)
        : 0;
  }
}
