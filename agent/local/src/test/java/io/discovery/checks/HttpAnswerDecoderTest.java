package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code HttpAnswersTest} in {@code acceptance} compares generated answers with Consul and curl.
 */
class HttpAnswerDecoderTest {
  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";
  private static final String BAD_LENGTH = "!the Content-Length of the answer is not one number";

  /**
   * @param read the status in brackets, the body, and a dot if it is whole or the error after a "!"
   */
  record Example(String sent, String read) {}

  static List<Example> examples() {
    return List.of(
        new Example("HTTP/1.1 200 OK\nA: b\n\nup\n", "[200 OK]up\n."),
        new Example("HTTP/1.0 200\r\n\r\nup", "[200 ]up."),
        new Example("HTTP/1.2  503 tr\u00e8s\u0001bas \r\n\r\n", "[503 tr\u00e8s bas]."),
        new Example("HTTP/1.1 103 Hints\nLocation: /a\n\n" + OK + "\r\nup", "[200 OK]up."),
        new Example("HTTP/1.1 101 Switching\r\n\r\nup", "[101 Switching]."),
        new Example("HTTP/1.1 204 None\r\nContent-Length: x\r\n\r\nup", "[204 None]."),
        new Example("HTTP/1.1 302 Found\nlocation:\n\t/a \n\n", "[302 Found /a]."),
        new Example(OK + "a b(: \0\r\n: c\r\nContent-Length: 02\r\n\r\nupper", "[200 OK]up."),
        new Example(OK + "Content-Length: 2\r\ncontent-length:2\r\n\r\nup", "[200 OK]up."),
        new Example(OK + "Content-Length: 9\r\n\r\nup", "[200 OK]up"),
        new Example(CHUNKED + "1  \r\nu\r\n01;a=\"\np\n0\r\nA b\r\n\r\n", "[200 OK]up."),
        new Example(
            OK + "Content-Length: 1\nTransfer-Encoding: Chunked\n\n2\nup\n0\n", "[200 OK]up."),
        new Example(CHUNKED + "2\r\nup\r\n", "[200 OK]up"),
        new Example(CHUNKED + "2\r\nup\r\nxyz\r\n", "[200 OK]up!a chunk of the answer has no size"),
        new Example(OK + "Content-Length: 2\r\nContent-Length: 3\r\n\r\nup", BAD_LENGTH),
        new Example(OK + "Content-Length: -2\r\n\r\nup", BAD_LENGTH),
        new Example(OK + "A: b\r\n", ""),
        new Example("HTTP/1.1 2000\r\n\r\n", "!malformed HTTP response \"HTTP/1.1 2000\""),
        new Example("SSH-2.0-x\r\n", "!malformed HTTP response \"SSH-2.0-x\""));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void anAnswerIsReadTheSameInPartsOfAnySize(Example example) {
    for (int size : List.of(1, 2, 7, 1000)) {
      assertEquals(example.read(), read(example.sent(), size, false), "parts of " + size);
    }
  }

  @Test
  void theAnswerToHeadHasNoBody() {
    assertEquals("[200 OK].", read(OK + "Content-Length: 9\r\n\r\n", 1000, true));
  }

  @Test
  void aHeadHasALimitInEveryForm() {
    int limit = HttpAnswerDecoder.MAX_HEAD_BYTES;
    assertEquals("[200 OK].", read(OK + "A: " + "a".repeat(limit - 99) + "\n\n", 9000, false));
    for (String endless : List.of("a", "A: b\n", " b\n", "\nHTTP/1.1 100 Continue\n")) {
      assertEquals(
          "!the headers of the answer are longer than 512 KiB",
          read("HTTP/1.1 100 Continue\n" + endless.repeat(limit / endless.length()), 9000, false));
    }
  }

  private static String read(String sent, int size, boolean headRequest) {
    EmbeddedChannel channel = new EmbeddedChannel(new HttpAnswerDecoder(headRequest));
    byte[] bytes = sent.getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < bytes.length; i += size) {
      channel.writeInbound(Unpooled.copiedBuffer(bytes, i, Math.min(size, bytes.length - i)));
    }
    channel.finish();
    StringBuilder read = new StringBuilder();
    for (Object each : channel.inboundMessages()) {
      read.append(text((HttpObject) each));
      ReferenceCountUtil.release(each);
    }
    return read.toString();
  }

  private static String text(HttpObject part) {
    if (part.decoderResult().isFailure()) {
      return "!" + part.decoderResult().cause().getMessage();
    }
    if (part instanceof HttpResponse head) {
      String location = head.headers().get("Location");
      return "[" + head.status() + (location == null ? "" : " " + location) + "]";
    }
    return part instanceof LastHttpContent
        ? "."
        : ((HttpContent) part).content().toString(StandardCharsets.UTF_8);
  }
}
