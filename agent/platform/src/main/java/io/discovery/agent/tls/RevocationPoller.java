package io.discovery.agent.tls;

import io.discovery.agent.host.PrivateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Downloads the revocation lists at {@code crl_url} periodically, puts them in force, and stores
 * them for the next start. After a failure the last lists stay in force.
 */
public final class RevocationPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RevocationPoller.class.getName());

  /** Leaves time for two rotations of the gossip key and a failure detection within a minute. */
  private static final long INTERVAL_SECONDS = 15;

  /** Timeout of the connection, of each read, and of the whole body, ms. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private static final int BUFFER_BYTES = 16 << 10;

  private final String url;
  private final List<Tls> ports;
  private final Path file;
  private final CountDownLatch closed = new CountDownLatch(1);
  private RevocationLists lists = RevocationLists.NONE;
  private RevocationLists stored = RevocationLists.NONE;
  private String failure = "";

  /**
   * Puts the lists of the last run in force. Blocks.
   *
   * @param ports at least one, all with the same {@link TlsSettings#revocationsUrl}
   * @param data data directory of the agent
   */
  public RevocationPoller(List<Tls> ports, Path data) {
    this.ports = List.copyOf(ports);
    url = ports.getFirst().settings().revocationsUrl();
    file = data.resolve("downloaded-crl.pem");
    try {
      if (Files.exists(file)) {
        use(Files.readAllBytes(file));
        stored = lists;
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "stored revocation lists ignored file=%s: %s; the next download replaces them"
              .formatted(file, e.getMessage()));
    }
  }

  /** Starts to poll, on a thread of its own. */
  public void start() {
    Thread.ofPlatform().name("revocations").daemon().start(this::run);
  }

  private void run() {
    try {
      do {
        pollAndLog();
      } while (!closed.await(INTERVAL_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void pollAndLog() {
    try {
      poll();
      if (!failure.isEmpty()) {
        LOG.log(System.Logger.Level.INFO, "revocation lists are current again crl_url=" + url);
      }
      failure = "";
    } catch (IOException | RuntimeException e) {
      String why =
          e instanceof UnknownHostException
              ? "its host name cannot be resolved"
              : String.valueOf(e.getMessage());
      if (!why.equals(failure)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "revocation lists not updated crl_url=%s: %s; the last ones stay in force; check that server"
                .formatted(url, why));
      }
      failure = why;
    }
  }

  /** Downloads the lists once. Blocks. */
  void poll() throws IOException {
    use(download());
    if (!lists.equals(stored)) {
      PrivateFile.replace(file, lists.pem());
      stored = lists;
    }
  }

  private void use(byte[] download) throws IOException {
    RevocationLists now = lists.updated(download, authorities());
    if (!now.equals(lists)) {
      for (Tls each : ports) {
        each.revoke(now);
        LOG.log(System.Logger.Level.INFO, "revocation lists of crl_url in force " + each);
      }
      lists = now;
    }
  }

  private List<X509Certificate> authorities() {
    return ports.stream().flatMap(each -> each.authorities().stream()).distinct().toList();
  }

  private byte[] download() throws IOException {
    HttpsURLConnection connection =
        (HttpsURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {Credentials.pathVerifier(authorities())}, null);
      connection.setSSLSocketFactory(context.getSocketFactory());
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setRequestProperty("Accept", "text/plain, */*");
      connection.setRequestProperty("Connection", "close");
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException("it answers with status " + connection.getResponseCode());
      }
      return read(connection.getInputStream());
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      connection.disconnect();
    }
  }

  private static byte[] read(InputStream in) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
      body.write(buffer, 0, length);
      if (body.size() > TlsFiles.MAX_BYTES) {
        throw new IOException("its answer has more than " + TlsFiles.MAX_BYTES + " bytes");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("its answer takes more than " + TIMEOUT_MILLIS + " ms");
      }
    }
    return body.toByteArray();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
