package io.discovery.tls;

import io.discovery.os.PrivateFile;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Asks the addresses in {@code crl_url} periodically for changed revocation lists, puts them in
 * effect, and stores them for the next start. If an address fails, the next one is asked; if all
 * fail, the last lists stay in effect.
 */
public final class RevocationPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.tls");

  /** Leaves time for two rotations of the gossip key and a failure detection within a minute. */
  static final long INTERVAL_SECONDS = 15;

  /**
   * Every five minutes a poll begins with the first address again and is unconditional: lists that
   * are copied from another machine may arrive with a time that has already been asked for.
   */
  static final int POLLS_PER_ROUND = 20;

  /** Puppet has no address for the full list then, and nothing in a list says which one it is. */
  private static final String INFRA_CRL =
      "if Puppet's CA has enable-infra-crl turned on, its published list covers only infrastructure"
          + " nodes; in that case, put the CA's full list (ca_crl.pem) on a web server and point"
          + " crl_url there";

  private final List<RevocationSource> sources;
  private final List<Tls> ports;
  private final Path file;
  private final Loop loop;

  /** The last logged problem of each address that has one. */
  private final Map<RevocationSource, WarnOnChange> problems = new HashMap<>();

  private RevocationLists lists = RevocationLists.NONE;
  private RevocationLists stored = RevocationLists.NONE;
  private final WarnOnChange failure = new WarnOnChange(LOG);
  private long polls;

  /** Index of the address that has answered last. */
  private int current;

  /** The credentials of the ports from which {@link #sockets} was made. */
  private List<Credentials> trusted = List.of();

  private @Nullable SSLSocketFactory sockets;

  /**
   * Puts the lists of the last run in effect. Blocks.
   *
   * @param ports at least one, all with the same {@link TlsSettings#revocationsUrls}
   * @param data data directory of the agent
   */
  public RevocationPoller(Scheduler scheduler, List<Tls> ports, Path data) {
    loop = scheduler.loop("revocations", this::pollAndLog);
    this.ports = List.copyOf(ports);
    sources =
        ports.getFirst().settings().revocationsUrls().stream().map(RevocationSource::new).toList();
    file = data.resolve("downloaded-crl.pem");
    try {
      if (Files.exists(file)) {
        use(Files.readAllBytes(file));
        stored = lists;
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot use the revocation lists saved in %s: %s; the next download replaces them"
              .formatted(file, e.getMessage()));
    }
  }

  /** Starts to poll, on a thread of its own. */
  public void start() {
    if (sources.stream().anyMatch(RevocationSource::isPuppet)) {
      LOG.log(
          System.Logger.Level.INFO,
          "the agent downloads revocation lists from " + sources + "; note: " + INFRA_CRL);
    }
    loop.wake();
  }

  private Duration pollAndLog() {
    try {
      poll();
      if (failure.isActive()) {
        LOG.log(
            System.Logger.Level.INFO,
            "revocation lists are current again crl_url=" + sources.get(current));
      }
      failure.clear();
    } catch (IOException | RuntimeException e) {
      failure.warn(
          "revocation lists not updated: "
              + e.getMessage()
              + "; the agent keeps using its current lists");
    }
    return Duration.ofSeconds(INTERVAL_SECONDS);
  }

  /**
   * Asks the addresses until one answers. Blocks.
   *
   * @throws IOException with the problem of each address
   */
  void poll() throws IOException {
    if (polls++ % POLLS_PER_ROUND == 0) {
      current = 0;
      sources.forEach(RevocationSource::forget);
    }
    List<RevocationSource> failed = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      RevocationSource source = sources.get(current);
      try {
        ask(source);
      } catch (IOException e) {
        failed.add(source);
        reasons.add("the download from " + source + " failed " + reason(e));
        current = (current + 1) % sources.size();
        continue;
      }
      for (int j = 0; j < failed.size(); j++) {
        warn(
            failed.get(j),
            "revocation lists now come from a fallback URL in crl_url, because " + reasons.get(j));
      }
      store();
      return;
    }
    throw new IOException(String.join("; ", reasons));
  }

  private static String reason(IOException failure) {
    return failure instanceof UnknownHostException
        ? "(the host name cannot be resolved); correct crl_url"
        : "(" + failure.getMessage() + "); check the server at that URL";
  }

  private void ask(RevocationSource source) throws IOException {
    SSLSocketFactory factory = sockets();
    // Taken before the request, so that the authority's answer cannot be older by chance.
    List<X509CRL> inFiles = trusted.stream().flatMap(each -> each.listsInFile().stream()).toList();
    source.download(
        factory,
        download -> {
          use(download);
          if (lists.isOlderThan(inFiles)) {
            warn(
                source,
                "revoked certificates may still be accepted: the revocation list from %s is older than the list in crl_file; %s"
                    .formatted(source, INFRA_CRL));
          } else {
            problems.remove(source);
          }
        });
  }

  private void warn(RevocationSource source, String problem) {
    problems.computeIfAbsent(source, _ -> new WarnOnChange(LOG)).warn(problem);
  }

  /**
   * Returns the factory for the credentials in effect. After a change of them the server is
   * verified again, on a new connection, and asked for all lists, of which more may be trusted now.
   */
  private SSLSocketFactory sockets() throws IOException {
    List<Credentials> inEffect = ports.stream().map(Tls::inEffect).toList();
    if (sockets == null || !inEffect.equals(trusted)) {
      sockets = HttpsConnections.of(Credentials.anonymousClient(inEffect));
      trusted = inEffect;
      sources.forEach(RevocationSource::forget);
    }
    return sockets;
  }

  private void use(byte[] download) throws IOException {
    RevocationLists now = lists.updated(download, authorities());
    if (!now.equals(lists)) {
      for (Tls each : ports) {
        each.revoke(now);
        LOG.log(
            System.Logger.Level.INFO, "the downloaded revocation lists are now in effect: " + each);
      }
      lists = now;
    }
  }

  private void store() throws IOException {
    if (!lists.equals(stored)) {
      try {
        PrivateFile.replace(file, lists.pem());
      } catch (IOException e) {
        throw new IOException("cannot save them to " + file + " (" + e.getMessage() + ")", e);
      }
      stored = lists;
    }
  }

  private List<X509Certificate> authorities() {
    return ports.stream()
        .flatMap(each -> each.inEffect().authorities().stream())
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    loop.close();
  }
}
