package io.discovery.dist;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/**
 * Sends the frequent requests over several connections at once, as a busy server gets them. The
 * cache then has profiles of their code. The runtime compiles such code without profiling it again,
 * which would make it slower during the first seconds.
 */
final class TrainingLoad {
  private static final int CONNECTIONS = 16;
  private static final int SINGLE_WRITES = 400;
  private static final int WRITES = 4_000;
  private static final int REGISTRATIONS = 1_000;
  private static final int READS = 3_000;
  private static final int CHANGES = 500;
  private static final String LENGTH = "content-length:";
  private static final String INDEX = "x-consul-index:";

  private final int port;

  /** The index of the last answer that had one. */
  private String index = "0";

  /**
   * @param port of a server's HTTP API on 127.0.0.1
   */
  TrainingLoad(int port) {
    this.port = port;
  }

  /** Sends all requests. */
  void send() throws IOException {
    IntFunction<String> write = i -> put("/v1/kv/load/" + port + "/" + i, "value " + i);
    send(1, SINGLE_WRITES, write);
    send(CONNECTIONS, WRITES, write);
    send(CONNECTIONS, REGISTRATIONS, TrainingLoad::register);
    String key = "/v1/kv/load/" + port + "/1";
    for (String path : List.of("/v1/health/service/web?passing", key, key + "?consistent")) {
      send(CONNECTIONS, READS, _ -> head("GET", path) + "\r\n");
    }
    block(key, i -> put(key, "change " + i));
    String service = "blocked-" + port;
    send(
        1,
        1,
        _ ->
            put(
                "/v1/agent/service/register",
                "{\"Name\": \"%s\", \"Check\": {\"TTL\": \"1h\"}}".formatted(service)));
    block(
        "/v1/health/service/" + service,
        i -> put("/v1/agent/check/" + (i % 2 == 0 ? "pass" : "warn") + "/service:" + service, ""));
    send(1, 1, _ -> put("/v1/agent/service/deregister/" + service, ""));
  }

  /** Sends blocking queries, each with a change that ends it. */
  private void block(String path, IntFunction<String> change) throws IOException {
    send(1, 1, _ -> head("GET", path) + "\r\n");
    send(
        2,
        2 * CHANGES,
        i ->
            i % 2 == 0
                ? head("GET", path + "?wait=50ms&index=" + index) + "\r\n"
                : change.apply(i / 2));
  }

  private static String register(int number) {
    return put(
        "/v1/catalog/register",
        """
        {"Node": "load-%1$d", "Address": "127.0.0.4",
         "Service": {"ID": "load-%2$d", "Service": "load-%2$d", "Address": "127.0.0.5", "Port": 80},
         "Check": {"CheckID": "load-%2$d", "Name": "load", "ServiceID": "load-%2$d", "Status": "passing"}}
        """
            .formatted(number % CONNECTIONS, number));
  }

  private static String put(String path, String body) {
    return head("PUT", path) + "Content-Length: " + body.length() + "\r\n\r\n" + body;
  }

  private static String head(String method, String path) {
    return method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n";
  }

  private void send(int connections, int requests, IntFunction<String> request) throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try {
      List<InputStream> responses = new ArrayList<>();
      for (int i = 0; i < connections; i++) {
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
        sockets.getLast().setSoTimeout((int) TrainedAgent.REQUEST_TIMEOUT.toMillis());
        responses.add(new BufferedInputStream(sockets.getLast().getInputStream()));
      }
      for (int sent = 0; sent < requests; ) {
        for (Socket each : sockets) {
          each.getOutputStream().write(request.apply(sent++).getBytes(StandardCharsets.US_ASCII));
        }
        for (InputStream each : responses) {
          skipResponse(each);
        }
      }
    } finally {
      for (Socket each : sockets) {
        each.close();
      }
    }
  }

  /** Any status is accepted: on a busy build host, the servers may lose their leader. */
  private void skipResponse(InputStream in) throws IOException {
    long length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Long.parseLong(line.substring(LENGTH.length()).strip());
      } else if (line.toLowerCase(Locale.ROOT).startsWith(INDEX)) {
        index = line.substring(INDEX.length()).strip();
      }
    }
    in.skipNBytes(length);
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the training agent closed a connection");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }
}
