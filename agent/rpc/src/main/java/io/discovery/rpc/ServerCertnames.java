package io.discovery.rpc;

import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells the servers from the other machines of a certificate authority, where the configuration
 * lists no certnames. A server is a machine whose certname the cluster has recorded, or one at an
 * address that the operator has named. Any member can call itself a server in gossip, so that
 * counts for nothing.
 *
 * <p>The names are stored, because an agent needs them before it has reached its cluster. Any
 * thread.
 */
public final class ServerCertnames {
  private static final System.Logger LOG = System.getLogger("io.discovery.rpc");
  private static final String FILE = "server-certnames";

  private final boolean decides;
  private final List<BiPredicate<String, InetAddress>> named = new CopyOnWriteArrayList<>();
  private volatile Set<String> certnames = Set.of();
  private volatile @Nullable Path file;

  /**
   * @param decides false if the TLS settings say who is a server
   */
  ServerCertnames(boolean decides) {
    this.decides = decides;
  }

  /** Reads the stored names, and stores later ones. Blocks. */
  public void keepIn(Path data) throws IOException {
    Path stored = data.resolve(FILE);
    if (decides && Files.exists(stored)) {
      certnames = Set.copyOf(Files.readAllLines(stored, StandardCharsets.UTF_8));
    }
    file = stored;
  }

  /**
   * Also takes the holder of any certificate for a server if this accepts its address.
   *
   * @param accepted gets the dialed address, which is empty for an accepted connection, and the
   *     resolved one; must not block
   */
  public void acceptAt(BiPredicate<String, InetAddress> accepted) {
    named.add(accepted);
  }

  boolean decides() {
    return decides;
  }

  /** Whether the holder of a verified certificate is a server. */
  public boolean accepts(String certname, String dialed, InetAddress address) {
    return !decides
        || certnames.contains(certname.toLowerCase(Locale.ROOT))
        || named.stream().anyMatch(each -> each.test(dialed, address));
  }

  /** Why a machine is not accepted as a server, with the remedy. */
  public static String refusal(String certname) {
    return ("the certificate of %s is not that of a server; if the machine is a server, add its"
            + " certname to discovery::servers or server_certnames, or if neither is set, run"
            + " \"discovery join\" with its address on another server")
        .formatted(certname);
  }

  /** The known names, in lower case. */
  public Set<String> all() {
    return certnames;
  }

  /** Adds the names that a server knows. It may lag behind, so none is removed. */
  synchronized void add(Collection<String> more) {
    Set<String> union = new TreeSet<>(certnames);
    union.addAll(more);
    replace(union);
  }

  /** Takes the names that the cluster has recorded, if there are any. Does not block. */
  public synchronized void replace(Set<String> recorded) {
    if (decides && !recorded.isEmpty() && !recorded.equals(certnames)) {
      certnames = Set.copyOf(recorded);
      Threads.forFiles(FILE).execute(this::store);
    }
  }

  private void store() {
    Path to = file;
    try {
      if (to != null) {
        PrivateFile.replace(to, String.join("\n", new TreeSet<>(certnames)) + "\n");
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot store the servers' certnames in %s (%s); after a restart, this agent finds its servers by retry_join"
              .formatted(to, FileFailure.why(e)));
    }
  }
}
