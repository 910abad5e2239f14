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
  private static final String LENGTH = "content-length:";

  private final int port;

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
  }

  private static String register(int number) {
    return put(
        "/v1/catalog/register",
        """
        {"Node": "load-%d", "Address": "127.0.0.4", "Service": {"Service": "load-%d", "Port": 80}}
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
  private static void skipResponse(InputStream in) throws IOException {
    long length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Long.parseLong(line.substring(LENGTH.length()).strip());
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
