package io.discovery.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * One address of {@code crl_url}. Asks with {@code If-Modified-Since} (RFC 9110 §13.1.3), on a
 * connection that stays open as long as the socket factory is the same. Used by one thread.
 */
final class RevocationSource {
  /** Takes downloaded lists, or refuses them. */
  interface Receiver {
    void accept(byte[] lists) throws IOException;
  }

  /** Timeout of the connection, of each read, and of the whole body, ms. */
  private static final int TIMEOUT_MILLIS = 10_000;

  /**
   * How long before the {@code Date} of an answer a change may be missing in it, ms. Dates have
   * whole seconds, and a file has its time before it replaces the old one.
   */
  private static final long UNCERTAIN_MILLIS = 5_000;

  private static final int BUFFER_BYTES = 16 << 10;

  /** Seconds for which the JDK keeps an idle connection; its default of five ends before a poll. */
  private static final String KEEP_ALIVE = "http.keepAlive.time.server";

  static {
    System.getProperties()
        .putIfAbsent(KEEP_ALIVE, Long.toString(2 * RevocationPoller.INTERVAL_SECONDS));
  }

  private final URI url;

  /** The time on the server's clock up to which its changes are known, ms; 0 if there is none. */
  private long knownUntil;

  RevocationSource(String url) {
    this.url = URI.create(url);
  }

  /** Makes the next download unconditional. */
  void forget() {
    knownUntil = 0;
  }

  /** Passes the lists to the receiver unless they are unchanged since it accepted them. Blocks. */
  void download(SSLSocketFactory sockets, Receiver receiver) throws IOException {
    long since = knownUntil;
    forget();
    HttpsURLConnection connection = (HttpsURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    connection.setSSLSocketFactory(sockets);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Accept", "text/plain, */*");
    connection.setIfModifiedSince(since);
    byte[] body;
    try {
      int status = connection.getResponseCode();
      if (status == HttpURLConnection.HTTP_NOT_MODIFIED && since != 0) {
        knownUntil = since;
        return;
      }
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("the server answers with status " + status);
      }
      body = read(connection.getInputStream());
    } catch (IOException | RuntimeException e) {
      connection.disconnect();
      throw e;
    }
    receiver.accept(body);
    knownUntil = knownUntil(connection.getDate(), connection.getLastModified());
  }

  /**
   * Puppet's server sends no {@code Last-Modified}, and compares the time of its file with any date
   * that it gets. Web servers such as nginx want their {@code Last-Modified} back.
   */
  private static long knownUntil(long date, long lastModified) {
    long certain = Math.max(0, date - UNCERTAIN_MILLIS);
    return lastModified > 0 ? Math.min(lastModified, certain) : certain;
  }

  /** Reads to the end, after which the JDK keeps the connection for the next request. */
  private static byte[] read(InputStream in) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
      body.write(buffer, 0, length);
      if (body.size() > TlsFiles.MAX_BYTES) {
        throw new IOException("the response is larger than " + TlsFiles.MAX_BYTES + " bytes");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the response took longer than " + TIMEOUT_MILLIS + " ms");
      }
    }
    in.close();
    return body.toByteArray();
  }

  /** Returns whether the address is that of the lists of Puppet's authority. */
  boolean isPuppet() {
    return String.valueOf(url.getRawPath()).startsWith("/puppet-ca/");
  }

  /** Returns the address for the log: without path and query, which may contain a secret. */
  @Override
  public String toString() {
    return "https://" + url.getRawAuthority();
  }
}
