package io.discovery.acceptance.setup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.discovery.acceptance.Command;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on the loopback that answers every request with the archive of one JDK. */
final class JdkMirror implements AutoCloseable {
  /** How the server answers. */
  enum Answer {
    COMPLETE,
    /** With one changed byte. */
    DAMAGED,
    /** With half of the announced bytes, and then closes the connection. */
    CUT_OFF,
    /** With half of the announced bytes, and then keeps the connection open. */
    STALLED,
    NOT_FOUND
  }

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Path archive;
  private final HttpServer server;
  private volatile Answer answer = Answer.COMPLETE;

  /** Packs a JDK into a file, and serves that. */
  JdkMirror(Path jdk, Path archive) throws IOException {
    this.archive = archive;
    // The JDK of a package links to files of its host.
    String pack = "tar -chf \"$0\" -I 'gzip -1' --ignore-failed-read -C \"${1%/*}\" \"${1##*/}\"";
    Command.of("sh", "-c", pack, archive.toString(), jdk.toString()).check();
    server = Exchanges.serve("/", this::serve);
  }

  private void serve(HttpExchange exchange) throws IOException {
    requests.add(exchange.getRequestURI().getRawPath());
    Answer now = answer;
    long size = Files.size(archive);
    exchange.sendResponseHeaders(now == Answer.NOT_FOUND ? 404 : 200, size);
    try (InputStream in = Files.newInputStream(archive)) {
      if (now == Answer.CUT_OFF || now == Answer.STALLED) {
        exchange.getResponseBody().write(in.readNBytes((int) size / 2));
        exchange.getResponseBody().flush();
      } else {
        // The fifth byte is part of the time in gzip's header, so only the digest shows the change.
        byte[] header = in.readNBytes(5);
        if (now == Answer.DAMAGED) {
          header[4] ^= 1;
        }
        exchange.getResponseBody().write(header);
        in.transferTo(exchange.getResponseBody());
      }
    }
    if (now != Answer.STALLED) {
      exchange.close();
    }
  }

  void answer(Answer next) {
    answer = next;
  }

  /** Returns the value for {@code DISCOVERY_JDK_MIRROR}. */
  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/temurin";
  }

  /** Returns the paths of all requests so far. */
  List<String> requests() {
    return List.copyOf(requests);
  }

  /** Pins a copy of the project to this archive, as version {@code FEATURE.0.1+2}. */
  void pin(Path project, int feature) throws IOException {
    String digest = Command.of("sha256sum", archive.toString()).text();
    Path file = project.resolve("agent/dist/src/main/sh/temurin.bash");
    Files.writeString(
        file,
        Files.readString(file)
            .replaceFirst("JDK=.*", "JDK=" + feature)
            .replaceFirst("VERSION=.*", "VERSION=" + feature + ".0.1+2")
            .replaceAll("=[0-9a-f]{64}", "=" + digest.substring(0, digest.indexOf(' '))));
  }

  @Override
  public void close() throws IOException {
    server.stop(0);
    Files.delete(archive);
  }
}
