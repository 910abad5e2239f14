package io.discovery.acceptance.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Generates the answers of a careless health endpoint. Each character stands for one byte. */
final class HttpAnswers {
  /** The body of every answer that has a whole one. */
  static final String BODY = "all is ready";

  /**
   * One answer.
   *
   * @param hasBody whether it passes with {@link #BODY}, also for a client that reads all of it
   */
  record Answer(String bytes, boolean hasBody) {}

  private static final String LONG = "x".repeat(70_000);
  private static final String UMLAUT = "\u00c3\u00bc";

  private static final List<String> VERSIONS =
      List.of("HTTP/1.0", "HTTP/1.2", "HTTP/1.1 ", "HTTP/2", "HTTP/2.0", "HTTP/0.9", "http/1.1");
  private static final List<String> REASONS =
      List.of("", " ", "  OK ", " " + LONG, " " + UMLAUT, " \u00ff", " O\u0001K", " O\rK", "\tOK");
  private static final List<String> INTERIM =
      List.of(
          "HTTP/1.1 100 Continue\n\n",
          "HTTP/1.1 102\n\nHTTP/1.1 199 Other\nContent-Length: 0\n\n",
          "HTTP/1.1 103 Early Hints\nLink: <" + LONG + ">\n\n");
  private static final List<String> HEADERS =
      List.of(
          "Policy: " + LONG,
          "Set-Cookie: a=b\n".repeat(3000) + "A: b",
          "Folded: a\n b\n\tc",
          "Empty:",
          ": no name",
          "Blank : a",
          "Two Words: a",
          "a(b)@[c]: d",
          UMLAUT + ": " + UMLAUT + "\u00ff",
          "Control: \u0001a\u007f\u000b",
          "Return: a\rb",
          "Zero: a\0b",
          "no colon",
          "Content-Encoding: gzip",
          "Content-Type: ;;=",
          "Connection: upgrade\nUpgrade: h2c",
          "Connection: keep-alive\nKeep-Alive: timeout=x",
          "Alt-Svc: h2=\":x\"; ma=99999999999999999999",
          "Location: ::",
          "Trailer: A");

  /** With the origin in place of {@code @}. Each leads to a plain answer, if to any. */
  private static final List<String> LOCATIONS =
      List.of(
          "http://@/ok",
          "HTTP://@/ok#a b",
          "//@/ok",
          "http://u:p%40@@/ok",
          "http://@?ok",
          "ok",
          "../../ok",
          "\t/ok\t",
          "\n /ok",
          "/ok\nLocation: /0",
          "/ok?a=b c",
          "/ok/a b",
          "/ok/" + UMLAUT + "?\u00fc",
          "/ok/{a}|\"b\"\\^<c>",
          "/ok?a=%zz",
          "/ok?to=http://a/b",
          "/ok;a:b",
          "/ok?" + "x".repeat(7000));

  private final Random random;
  private final String origin;

  /**
   * @param origin host and port of the server
   */
  HttpAnswers(long seed, String origin) {
    // The first values of neighbouring seeds are alike.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.origin = origin;
  }

  Answer generate() {
    String end = usually("\r\n", List.of("\n"));
    String status = usually("200", List.of("201", "299", "204", "301", "302", "307", "429", "503"));
    List<String> headers = new ArrayList<>();
    while (random.nextBoolean() && headers.size() < 3) {
      headers.add(pick(HEADERS));
    }
    String body = body(headers, usually(end, List.of("\n", "\r\n")));
    Collections.shuffle(headers, random);
    if (status.startsWith("3")) {
      headers.addFirst("Location: " + pick(LOCATIONS).replaceFirst("@(?!@)", origin));
    }
    headers.addFirst(usually("HTTP/1.1", VERSIONS) + " " + status + usually(" OK", REASONS));
    String head = usually("", INTERIM) + String.join("\n", headers) + "\n\n";
    boolean hasBody = status.startsWith("3") || (!status.equals("204") && body.contains("ready"));
    return new Answer(head.replace("\n", end) + body, hasBody);
  }

  /** Returns the body, and adds the headers that say where it ends. */
  private String body(List<String> headers, String end) {
    String body = usually(BODY, List.of(BODY + LONG.repeat(9), "", "\u001f\u008b\u0008"));
    String length = "Content-Length: " + body.length();
    switch (random.nextInt(3)) {
      case 0 -> headers.add(usually(length, lengths(body.length())));
      case 1 -> {
        headers.add(usually("Transfer-Encoding: chunked", encodings(length)));
        return chunks(body, end);
      }
      default -> headers.add("Connection: close");
    }
    return body;
  }

  private static List<String> lengths(int length) {
    String name = "Content-Length: ";
    return List.of(
        "content-length:00" + length + " \t",
        name + "+" + length,
        name + length + "\n" + name + length,
        name + length + "\n" + name + (length + 1),
        name + length + ", " + length,
        name + (length + 5),
        name + "\n " + length,
        name + "99999999999",
        name + "-1",
        name + "x",
        name,
        "Transfer-Encoding: identity");
  }

  private static List<String> encodings(String length) {
    String name = "Transfer-Encoding: ";
    return List.of(
        "transfer-encoding:CHUNKED ",
        name + "chunked\n" + length,
        name + "chunked\nContent-Length: x",
        name + "chunked\n" + name + "chunked",
        name + "identity, chunked");
  }

  private String chunks(String body, String end) {
    StringBuilder chunks = new StringBuilder();
    int split = Math.min(body.length(), "all i".length());
    for (String part : List.of(body.substring(0, split), body.substring(split))) {
      String size = usually("%x", List.of("%X", "%08x", "%x   ", "%x;a", "%x;a=\"b", "%x\t"));
      chunks.append(size.formatted(part.length())).append(end).append(part).append(end);
    }
    String last =
        usually("0\n\n", List.of("000\n\n", "0\nA: b\n\n", "0\na b(\n\n", "0\n", "", "x\n"));
    return chunks + last.replace("\n", end);
  }

  private String usually(String usual, List<String> others) {
    return random.nextInt(3) > 0 ? usual : pick(others);
  }

  private String pick(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}
