package io.discovery.spec;

import io.discovery.freeports.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server on the loopback interface that replaces an agent. It sends prepared responses or
 * misbehaves. The acceptance tests use real agents.
 */
final class FakeAgent implements AutoCloseable {
  /** The reaction to a request. */
  enum Behavior {
    ANSWERS,
    /** Accepts the connection and the request, and sends nothing. */
    SILENT,
    /** Sends endless headers byte by byte, each within the timeout of a read. */
    SLOW_HEADERS,
    /** Sends an endless body in the same way. */
    SLOW_BODY,
    /** Sends a body above the limit of the clients. */
    TOO_LONG,
    /** Sends the greeting of another protocol. */
    NOT_HTTP,
    /** Closes the connection before the end of the body. */
    INCOMPLETE
  }

  private record Reply(int status, String text, Charset encoding) {
    Reply(int status, String text) {
      this(status, text, StandardCharsets.UTF_8);
    }

    byte[] body() {
      return text.getBytes(encoding);
    }
  }

  /** In place of a status: the connection is closed, as by an agent that stops. */
  static final int NO_RESPONSE = 0;

  /** In place of a status: the request stays unanswered. */
  static final int HELD = 1;

  private static final String TOKEN = "X-Consul-Token: ";
  private static final String USER_AGENT = "User-Agent: ";
  private static final String LENGTH = "Content-Length: ";

  private static final int BYTE_INTERVAL_MILLIS = 20;
  private static final int TOO_LONG_BYTES = 33 * 1024 * 1024;

  private final ServerSocket listener;
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final List<Socket> open = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, Reply> replies = new ConcurrentHashMap<>();
  private final Queue<Reply> firstReplies = new ConcurrentLinkedQueue<>();
  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private final List<String> userAgents = new CopyOnWriteArrayList<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final Map<String, String> headers = new ConcurrentHashMap<>();
  private final Behavior behavior;
  private volatile String version = "X-Consul-Index: 7\r\n";
  private volatile @Nullable String leaderPath;

  private FakeAgent(Behavior behavior, ServerSocketFactory sockets) {
    this.behavior = behavior;
    try {
      listener = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
      if (listener instanceof SSLServerSocket secure) {
        secure.setNeedClientAuth(true);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  /** Starts a server that answers, with status 404 for unknown paths. */
  static FakeAgent answering() {
    return of(Behavior.ANSWERS);
  }

  /** Starts a server that answers over HTTPS, and only clients with a certificate. */
  static FakeAgent answering(SSLContext tls) {
    return new FakeAgent(Behavior.ANSWERS, tls.getServerSocketFactory());
  }

  static FakeAgent of(Behavior behavior) {
    return new FakeAgent(behavior, ServerSocketFactory.getDefault());
  }

  /** Returns a port of the loopback interface on which no process listens. */
  static int closedPort() {
    return Ports.free();
  }

  /** Sets the response for a path with its query. */
  FakeAgent with(String path, String body) {
    return with(path, 200, body);
  }

  FakeAgent with(String path, int status, String body) {
    replies.put(path, new Reply(status, body));
    return this;
  }

  FakeAgent with(String path, String body, Charset encoding) {
    replies.put(path, new Reply(200, body, encoding));
    return this;
  }

  /** Sets the index of all responses, and their cluster unless that is null. */
  FakeAgent at(long index, @Nullable String cluster) {
    version =
        "X-Consul-Index: %d\r\n%s"
            .formatted(index, cluster == null ? "" : "X-Discovery-Cluster: " + cluster + "\r\n");
    return this;
  }

  /** Sends no index, as a web server that is no agent. */
  FakeAgent withoutIndex() {
    version = "";
    return this;
  }

  /** Adds a response that is sent once, before those for paths. */
  FakeAgent first(int status, String body) {
    firstReplies.add(new Reply(status, body));
    return this;
  }

  /** Answers "No cluster leader" until a request for this path. */
  FakeAgent withoutLeaderUntil(String path) {
    leaderPath = path;
    return with(path, "");
  }

  /** Sets a response that is marked as filtered by ACLs. */
  FakeAgent withFiltered(String path, int status, String body) {
    return with(path, status, body).withHeaders(path, "X-Consul-Results-Filtered-By-ACLs: true");
  }

  /** Sets further lines of the header for a path. */
  FakeAgent withHeaders(String path, String... lines) {
    headers.put(path, "\r\n" + String.join("\r\n", lines) + "\r\n");
    return this;
  }

  /** Returns the different tokens of all requests, in order. */
  List<String> tokens() {
    return tokens.stream().distinct().toList();
  }

  List<String> userAgents() {
    return List.copyOf(userAgents);
  }

  /** Returns the bodies of all requests that have one, in order; each character is a byte. */
  List<String> bodies() {
    return new ArrayList<>(bodies);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Returns the paths of all requests, in order. */
  List<String> requests() {
    return new ArrayList<>(requests);
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        socket.setTcpNoDelay(true);
        open.add(socket);
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException e) {
      // close() closed the listener.
    }
  }

  private void serve(Socket socket) {
    try {
      BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
      for (String path = request(lines); path != null; path = request(lines)) {
        requests.add(path);
        respond(path, socket.getOutputStream());
        if (behavior == Behavior.INCOMPLETE || behavior == Behavior.NOT_HTTP) {
          socket.close();
        }
      }
    } catch (IOException e) {
      // The client or close() closed the connection.
    }
  }

  /** Returns the path of the next request; null at the end of the connection. */
  private @Nullable String request(BufferedReader lines) throws IOException {
    String first = lines.readLine();
    int length = 0;
    for (String line = first; line != null && !line.isEmpty(); ) {
      if (line.startsWith(TOKEN)) {
        tokens.add(line.substring(TOKEN.length()));
      } else if (line.startsWith(USER_AGENT)) {
        userAgents.add(line.substring(USER_AGENT.length()));
      } else if (line.startsWith(LENGTH)) {
        length = Integer.parseInt(line.substring(LENGTH.length()));
      }
      line = lines.readLine();
    }
    if (length > 0) {
      StringBuilder body = new StringBuilder();
      while (body.length() < length) {
        body.append((char) lines.read());
      }
      bodies.add(body.toString());
    }
    return first == null ? null : first.split(" ", 3)[1];
  }

  private void respond(String path, OutputStream out) throws IOException {
    switch (behavior) {
      case ANSWERS -> {
        Reply reply = reply(path);
        if (reply.status() == NO_RESPONSE) {
          out.close();
          return;
        }
        if (reply.status() != HELD) {
          String head = head(reply.status(), reply.body().length);
          write(out, head.replaceFirst("\r\n", headers.getOrDefault(path, "\r\n")));
          out.write(reply.body());
        }
      }
      case SILENT -> {}
      case SLOW_HEADERS -> sendSlowly(out, "HTTP/1.1 200 OK\r\nX-Long: ");
      case SLOW_BODY -> sendSlowly(out, head(200, 1_000_000));
      case TOO_LONG -> write(out, head(200, TOO_LONG_BYTES) + "x".repeat(TOO_LONG_BYTES));
      case NOT_HTTP -> write(out, "220 mail.example.lan ESMTP\r\n");
      case INCOMPLETE -> write(out, head(200, 100) + "[");
    }
  }

  private Reply reply(String path) {
    Reply first = firstReplies.poll();
    if (first != null) {
      return first;
    }
    return leaderPath == null || requests.contains(leaderPath)
        ? replies.getOrDefault(path, new Reply(404, ""))
        : new Reply(500, "No cluster leader");
  }

  private String head(int status, int length) {
    return "HTTP/1.1 %d So\r\n%sContent-Length: %d\r\n\r\n".formatted(status, version, length);
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void sendSlowly(OutputStream out, String head) throws IOException {
    write(out, head);
    var _ =
        scheduler.scheduleAtFixedRate(
            () -> {
              try {
                write(out, "x");
              } catch (IOException e) {
                // The client closed the connection; the exception ends the schedule.
                throw new UncheckedIOException(e);
              }
            },
            BYTE_INTERVAL_MILLIS,
            BYTE_INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
    try {
      listener.close();
      for (Socket socket : open) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
