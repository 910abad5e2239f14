package io.discovery.web;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Response;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * {@code /ui/}: the files of the web page, from the resource directory {@code page}. They are read
 * for each request and not kept: the runtime image is mapped into memory.
 */
record PageFiles(boolean enabled) implements Endpoints {
  static final String POLICY =
      "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final Pattern NAME =
      Pattern.compile("(?:[a-z]+/)?[A-Za-z][A-Za-z.-]*\\.(html|js|css|svg)");
  private static final Map<String, ResponseContent.Kind> KINDS =
      Map.of(
          "html", ResponseContent.Kind.HTML,
          "js", ResponseContent.Kind.SCRIPT,
          "css", ResponseContent.Kind.STYLE,
          "svg", ResponseContent.Kind.SVG);
  private static final int NOT_MODIFIED = 304;

  @Override
  public void addTo(Routes routes) {
    routes.at("/ui/", Route.Scope.AGENT).get("", Permission.NONE, this::serve, "The web page.");
  }

  private void serve(HttpExchange exchange) {
    if (!enabled && !exchange.request().isReadOnly()) {
      throw HttpProblem.notFound(
          "the web page is off on this agent; set \"ui\" to true in its configuration");
    }
    Matcher name = NAME.matcher(exchange.tail().isEmpty() ? "index.html" : exchange.tail());
    byte[] bytes;
    try (InputStream file =
        name.matches() ? PageFiles.class.getResourceAsStream("page/" + name.group()) : null) {
      if (file == null) {
        throw HttpProblem.notFound("the web page has no such file; the start page is /ui/");
      }
      bytes = file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    CRC32 checksum = new CRC32();
    checksum.update(bytes);
    String tag = "W/\"" + Long.toHexString(checksum.getValue()) + '"';
    Response response = exchange.response();
    response.putHeader("Content-Security-Policy", POLICY);
    response.putHeader("X-Content-Type-Options", "nosniff");
    response.putHeader("Referrer-Policy", "no-referrer");
    // Browsers ask again each time, so that an upgrade never mixes the files of two versions.
    response.putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    response.putHeader(HttpHeaders.ETAG, tag);
    exchange.answer(
        tag.equals(exchange.request().getHeader(HttpHeaders.IF_NONE_MATCH))
            ? new ResponseContent(NOT_MODIFIED, ResponseContent.Kind.NONE, new byte[0])
            : new ResponseContent(
                200, KINDS.getOrDefault(name.group(1), ResponseContent.Kind.PLAIN), bytes));
  }
}
