package io.discovery.acceptance.install;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A web server on the loopback that only serves the files of a published directory. */
final class WebServer implements AutoCloseable {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final Published published;

  WebServer(Path home) throws IOException {
    Path root = Files.createDirectories(Published.local(home).directory());
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            0,
            "/",
            SimpleFileServer.createFileHandler(root),
            Filter.beforeHandler("record", each -> requests.add(each.getRequestURI().getPath())));
    server.start();
    published = new Published(home, "http://127.0.0.1:" + server.getAddress().getPort());
  }

  Published published() {
    return published;
  }

  /** Returns the paths of all requests so far. */
  List<String> requests() {
    return List.copyOf(requests);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
