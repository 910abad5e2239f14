package io.discovery.checks;

import io.discovery.os.vertx.NettyChannels;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the one answer of a connection as tolerantly as Go's client and curl do.
 *
 * <p>Netty's decoder is strict, so that a proxy cannot mistake where a message ends. That does not
 * matter on a connection with one request, and health endpoints are often shell scripts. Vert.x
 * passes on only Netty's limits, and Netty has no option for padded chunk sizes, control characters
 * in a reason, or other versions than 1.0 and 1.1.
 */
final class HttpAnswerDecoder extends ByteToMessageDecoder {
  /**
   * The most bytes before the body, interim answers included, and between two chunks. curl stops at
   * 300 KiB.
   */
  static final int MAX_HEAD_BYTES = 512 * 1024;

  private static final String LENGTH = "content-length";
  private static final String ENCODING = "transfer-encoding";

  /** The headers that this class and {@link HttpSender} read. No other one can fail an answer. */
  private static final Set<String> KEPT = Set.of(LENGTH, ENCODING, "location", "retry-after");

  private static final Pattern STATUS =
      Pattern.compile("(?s)\\s*+HTTP/[\\d.]++\\s++(\\d{3})(?:\\s++(.*))?");
  private static final Pattern CHUNK_SIZE =
      Pattern.compile("(?s)\\s*+0*(\\p{XDigit}{1,15})\\s*+(?:;.*)?");
  private static final Pattern DIGITS = Pattern.compile("\\+?0*(\\d{1,18})");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private enum State {
    STATUS,
    HEADERS,
    /** The body, or one chunk of it. */
    CONTENT,
    CHUNK_SIZE,
    UNTIL_CLOSE,
    DONE
  }

  private final boolean headRequest;
  private final HttpHeaders headers =
      DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
  private State state = State.STATUS;
  private HttpResponseStatus status = HttpResponseStatus.OK;
  private final StringBuilder header = new StringBuilder();
  private int lineBytes;
  private boolean chunked;
  private long remaining;

  HttpAnswerDecoder(boolean headRequest) {
    this.headRequest = headRequest;
  }

  /** Replaces Netty's decoder on the connection of a request that is not yet sent. */
  static void install(HttpClientRequest request) {
    var pipeline = NettyChannels.of(request).pipeline();
    HttpClientCodec strict = pipeline.get(HttpClientCodec.class);
    // A connection that has closed already has no handlers, and fails the request.
    if (strict != null) {
      var decoder = new HttpAnswerDecoder(request.getMethod().equals(HttpMethod.HEAD));
      pipeline.replace(
          strict, "codec", new CombinedChannelDuplexHandler<>(decoder, new HttpRequestEncoder()));
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    try {
      switch (state) {
        case STATUS, HEADERS, CHUNK_SIZE -> readLine(in, out);
        case CONTENT -> readContent(in, out);
        case UNTIL_CLOSE -> out.add(new DefaultHttpContent(in.readBytes(in.readableBytes())));
        case DONE -> in.skipBytes(in.readableBytes());
      }
    } catch (DecoderException e) {
      HttpObject failed = new DefaultLastHttpContent();
      failed.setDecoderResult(DecoderResult.failure(e));
      end(failed, out);
      in.skipBytes(in.readableBytes());
    }
  }

  @Override
  protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (state == State.UNTIL_CLOSE) {
      end(LastHttpContent.EMPTY_LAST_CONTENT, out);
    }
  }

  private void end(HttpObject last, List<Object> out) {
    out.add(last);
    state = State.DONE;
  }

  private void readLine(ByteBuf in, List<Object> out) {
    String line = line(in);
    if (line == null) {
      return;
    }
    if (state == State.HEADERS) {
      readHeader(line, out);
    } else if (line.isBlank()) {
      // The end of a chunk, or a line too many after an interim answer.
    } else if (state == State.STATUS) {
      readStatus(line);
    } else {
      readChunkSize(line, out);
    }
  }

  /** The next line without its LF or CR LF, one character for each byte; null if incomplete. */
  private @Nullable String line(ByteBuf in) {
    int length = in.bytesBefore((byte) '\n') + 1;
    if (lineBytes + (length == 0 ? in.readableBytes() : length) > MAX_HEAD_BYTES) {
      throw new DecoderException(
          "the headers of the answer are longer than " + MAX_HEAD_BYTES / 1024 + " KiB");
    }
    if (length == 0) {
      return null;
    }
    lineBytes += length;
    String line = in.readCharSequence(length, StandardCharsets.ISO_8859_1).toString();
    return line.substring(0, length - (line.endsWith("\r\n") ? 2 : 1));
  }

  private void readStatus(String line) {
    Matcher parts = STATUS.matcher(line);
    if (!parts.matches()) {
      throw new DecoderException("malformed HTTP response \"" + printable(line) + "\"");
    }
    String reason = parts.group(2) == null ? "" : printable(parts.group(2));
    status = new HttpResponseStatus(Integer.parseInt(parts.group(1)), reason);
    headers.clear();
    state = State.HEADERS;
  }

  private static String printable(String bytes) {
    String text = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return CONTROL.matcher(text).replaceAll(" ").strip();
  }

  private void readHeader(String line, List<Object> out) {
    if (line.startsWith(" ") || line.startsWith("\t")) {
      // It continues the previous line (RFC 9112, section 5.2).
      header.append(' ').append(line.strip());
      return;
    }
    int colon = header.indexOf(":");
    String name = header.substring(0, Math.max(colon, 0)).strip().toLowerCase(Locale.ROOT);
    if (KEPT.contains(name)) {
      headers.add(name, header.substring(colon + 1).strip());
    }
    header.replace(0, header.length(), line);
    if (line.isEmpty()) {
      endHead(out);
    }
  }

  private void endHead(List<Object> out) {
    int code = status.code();
    // No HTTP follows a 101.
    if (code / 100 == 1 && code != 101) {
      state = State.STATUS;
      return;
    }
    boolean empty = headRequest || code == 101 || code == 204 || code == 304;
    chunked = !empty && headers.containsValue(ENCODING, "chunked", true);
    remaining = empty || chunked ? 0 : contentLength();
    out.add(new DefaultHttpResponse(HttpVersion.HTTP_1_1, status, headers));
    lineBytes = 0;
    if (chunked) {
      state = State.CHUNK_SIZE;
    } else if (remaining == 0) {
      end(LastHttpContent.EMPTY_LAST_CONTENT, out);
    } else {
      state = remaining < 0 ? State.UNTIL_CLOSE : State.CONTENT;
    }
  }

  /** The length on which all such headers agree; -1 without one. */
  private long contentLength() {
    long length = -1;
    for (String each : headers.getAll(LENGTH)) {
      Matcher digits = DIGITS.matcher(each);
      if (!digits.matches() || (length >= 0 && length != Long.parseLong(digits.group(1)))) {
        throw new DecoderException("the Content-Length of the answer is not one number");
      }
      length = Long.parseLong(digits.group(1));
    }
    return length;
  }

  private void readChunkSize(String line, List<Object> out) {
    Matcher size = CHUNK_SIZE.matcher(line);
    if (!size.matches()) {
      throw new DecoderException("a chunk of the answer has no size");
    }
    remaining = Long.parseLong(size.group(1), 16);
    lineBytes = 0;
    if (remaining == 0) {
      // Trailers may follow, which nothing reads.
      end(LastHttpContent.EMPTY_LAST_CONTENT, out);
    } else {
      state = State.CONTENT;
    }
  }

  private void readContent(ByteBuf in, List<Object> out) {
    int length = (int) Math.min(remaining, in.readableBytes());
    out.add(new DefaultHttpContent(in.readBytes(length)));
    remaining -= length;
    if (remaining == 0 && chunked) {
      state = State.CHUNK_SIZE;
    } else if (remaining == 0) {
      end(LastHttpContent.EMPTY_LAST_CONTENT, out);
    }
  }
}
