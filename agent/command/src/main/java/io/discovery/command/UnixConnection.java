package io.discovery.command;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 request over a Unix domain socket, which the JDK's own connections cannot use. It
 * has what {@link ApiClient} needs: request bodies of known length, no redirects.
 */
final class UnixConnection extends HttpURLConnection {
  /** Longest line of the response's head, bytes. */
  private static final int MAX_LINE = 16 << 10;

  private static final int MAX_HEADERS = 100;

  private final Path path;
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private @Nullable UnixSocket socket;
  private @Nullable InputStream body;

  /**
   * @param target path and query of the request
   */
  UnixConnection(Path path, String target) throws IOException {
    super(URI.create("http://localhost" + target).toURL());
    this.path = path;
  }

  @Override
  public void connect() throws IOException {
    UnixSocket _ = socket();
  }

  private UnixSocket socket() throws IOException {
    if (socket != null) {
      return socket;
    }
    StringBuilder head = new StringBuilder(method + " " + url.getFile() + " HTTP/1.1\r\n");
    head.append("Host: localhost\r\nConnection: close\r\n");
    head.append("Content-Length: ")
        .append(Math.max(0, Math.max(fixedContentLength, fixedContentLengthLong)))
        .append("\r\n");
    getRequestProperties()
        .forEach(
            (name, values) ->
                head.append(name).append(": ").append(values.getFirst()).append("\r\n"));
    UnixSocket opened = new UnixSocket(path, getReadTimeout());
    socket = opened;
    opened.output().write(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
    return opened;
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return socket().output();
  }

  @Override
  public int getResponseCode() throws IOException {
    InputStream _ = getInputStream();
    return responseCode;
  }

  @Override
  public @Nullable String getHeaderField(String name) {
    return headers.get(name);
  }

  @Override
  public @Nullable InputStream getErrorStream() {
    return body;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    if (body != null) {
      return body;
    }
    InputStream in = new BufferedInputStream(socket().input());
    String status = line(in);
    if (!status.matches("HTTP/1\\.[01] [0-9]{3}( .*)?")) {
      throw new ProtocolException("the response is not HTTP");
    }
    responseCode = Integer.parseInt(status.split(" ", 3)[1]);
    int count = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      String[] parts = line.split(":", 2);
      if (parts.length < 2 || ++count > MAX_HEADERS) {
        throw new ProtocolException("the response has invalid or too many headers");
      }
      headers.put(parts[0], parts[1].strip());
    }
    boolean chunked = "chunked".equalsIgnoreCase(headers.get("Transfer-Encoding"));
    body =
        new Body(
            in, chunked, chunked ? 0 : Long.parseLong(headers.getOrDefault("Content-Length", "0")));
    return body;
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() == MAX_LINE) {
        throw new EOFException("the response is incomplete");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void disconnect() {
    if (socket != null) {
      socket.close();
    }
  }

  @Override
  public boolean usingProxy() {
    return false;
  }

  /**
   * The body of the response. An early end is an error, so that no backup is truncated silently.
   */
  private final class Body extends InputStream {
    private final InputStream in;
    private boolean moreChunks;

    /** Bytes that remain of the body, or of the current chunk. */
    private long left;

    Body(InputStream in, boolean chunked, long length) {
      this.in = in;
      this.moreChunks = chunked;
      this.left = length;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      if (left == 0 && moreChunks) {
        // The line break that ends a chunk precedes the size of the next one.
        String size = line(in);
        left = Long.parseLong(size.isEmpty() ? line(in) : size, 16);
        moreChunks = left > 0;
      }
      if (left <= 0) {
        return -1;
      }
      int count = in.read(to, offset, (int) Math.min(length, left));
      if (count < 0) {
        throw new EOFException("the response is incomplete");
      }
      left -= count;
      return count;
    }

    @Override
    public void close() {
      disconnect();
    }
  }
}
