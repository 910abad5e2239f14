package io.discovery.tls;

import io.discovery.runtime.Threads;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates again when something changes in their directories. It also reads them
 * periodically, because some changes cause no event, such as another target of a symbolic link.
 */
public final class CertificateWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.tls");

  /** Interval between two reads without any event. */
  private static final long READ_SECONDS = 60;

  /**
   * A certificate and its key are two files, so the directory must be without events for this time,
   * ms.
   */
  private static final long SETTLE_MILLIS = 200;

  /**
   * Maximum number of events before the files are read anyway, because a directory may change all
   * the time.
   */
  private static final int MAX_EVENTS = 20;

  private final @Nullable WatchService service;
  private final Map<TlsFiles, List<Tls>> ports = new HashMap<>();
  private final Map<TlsFiles, WarnOnChange> failures = new HashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  private CertificateWatch(@Nullable WatchService service, List<Tls> ports) {
    this.service = service;
    for (Tls each : ports) {
      this.ports.computeIfAbsent(each.settings().files(), _ -> new ArrayList<>()).add(each);
    }
  }

  /** Starts watching, on a thread of its own. */
  public static CertificateWatch start(List<Tls> ports) {
    CertificateWatch watch = new CertificateWatch(service(), ports);
    ports.forEach(CertificateWatch::logInEffect);
    watch.register();
    Threads.start("certificates", watch::run);
    return watch;
  }

  private static @Nullable WatchService service() {
    try {
      return FileSystems.getDefault().newWatchService();
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot watch the certificate files for changes (%s), so they are read every %d s instead; raise fs.inotify.max_user_instances"
              .formatted(e.getMessage(), READ_SECONDS));
      return null;
    }
  }

  /**
   * Registers all directories. This has no effect for a watched directory, and watches one that was
   * replaced.
   */
  private void register() {
    if (service == null) {
      return;
    }
    Set<Path> directories = new TreeSet<>();
    ports.keySet().forEach(files -> directories.addAll(files.directories()));
    for (Path each : directories) {
      try {
        var _ =
            each.register(
                service,
                StandardWatchEventKinds.ENTRY_CREATE,
                StandardWatchEventKinds.ENTRY_MODIFY,
                StandardWatchEventKinds.ENTRY_DELETE);
      } catch (IOException e) {
        LOG.log(System.Logger.Level.DEBUG, "directory not watched path=" + each, e);
      }
    }
  }

  private void run() {
    try {
      while (awaitNextRead()) {
        register();
        ports.forEach(this::read);
      }
    } catch (ClosedWatchServiceException e) {
      // The watch was closed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void logInEffect(Tls port) {
    LOG.log(System.Logger.Level.INFO, "certificates in effect " + port);
  }

  private void read(TlsFiles files, List<Tls> using) {
    try {
      TlsFiles.Contents now = files.read();
      for (Tls port : using) {
        if (port.renew(now)) {
          logInEffect(port);
        }
      }
      failures.remove(files);
    } catch (IOException e) {
      failures
          .computeIfAbsent(files, _ -> new WarnOnChange(LOG))
          .warn(
              "cannot reload the certificates, so the previous ones stay in effect: "
                  + e.getMessage());
    }
  }

  /** Waits until the files have to be read again; returns false once the watch is closed. */
  private boolean awaitNextRead() throws InterruptedException {
    if (service == null) {
      return !closed.await(READ_SECONDS, TimeUnit.SECONDS);
    }
    WatchKey key = service.poll(READ_SECONDS, TimeUnit.SECONDS);
    for (int events = 1; key != null; events++) {
      key.pollEvents();
      // Without a reset the key would not report any further event.
      key.reset();
      key = events < MAX_EVENTS ? service.poll(SETTLE_MILLIS, TimeUnit.MILLISECONDS) : null;
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    closed.countDown();
    if (service != null) {
      service.close();
    }
  }
}
