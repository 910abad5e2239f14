package io.discovery.config.files;

import io.discovery.runtime.Threads;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * inotify watches on the directories of the roots, and on their parents, because a whole directory
 * may be replaced. Used by the files thread. Only the thread that waits for the kernel is another
 * one; it passes signalled keys on unchanged.
 */
final class InotifyWatches implements AutoCloseable {
  private static final Logger LOG = System.getLogger("io.discovery.files");
  private static final WatchEvent.Kind<?>[] KINDS = {
    StandardWatchEventKinds.ENTRY_CREATE,
    StandardWatchEventKinds.ENTRY_MODIFY,
    StandardWatchEventKinds.ENTRY_DELETE
  };

  private final WatchService service;
  private final List<WatchedPath> roots;
  private final Map<Path, Watched> watched = new HashMap<>();

  /**
   * A watched directory.
   *
   * @param identity device and inode; if another directory gets the same name, it needs a new watch
   */
  private record Watched(@Nullable Object identity, WatchKey key) {}

  /** The result of the events of one key. */
  static final class Events {
    final Set<Path> touched = new HashSet<>();

    /** Whether everything must be scanned. */
    boolean everything;

    /** Whether a file changed whose name is not that of a definition file. */
    boolean others;
  }

  private InotifyWatches(WatchService service, List<WatchedPath> roots) {
    this.service = service;
    this.roots = roots;
  }

  /**
   * Starts watching. Returns null if the system has no inotify instances left.
   *
   * @param signalled called on a separate thread with each key that has events
   */
  static @Nullable InotifyWatches open(List<WatchedPath> roots, Consumer<WatchKey> signalled) {
    try {
      WatchService service = FileSystems.getDefault().newWatchService();
      Threads.start("files-watch", () -> forwardKeys(service, signalled));
      return new InotifyWatches(service, roots);
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot watch the configuration directories with inotify ("
              + FileProbe.reason(e)
              + "), so the agent checks them for changes every second; raise the sysctl"
              + " fs.inotify.max_user_instances");
      return null;
    }
  }

  private static void forwardKeys(WatchService service, Consumer<WatchKey> signalled) {
    try {
      while (true) {
        signalled.accept(service.take());
      }
    } catch (ClosedWatchServiceException e) {
      // The service was closed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Watches existing directories that are not watched yet. Returns whether all are watched. */
  boolean refresh() {
    boolean all = true;
    Set<Path> wanted = new HashSet<>();
    for (WatchedPath root : roots) {
      wanted.add(root.directory());
      Path parent = root.directory().getParent();
      if (parent != null) {
        wanted.add(parent);
      }
    }
    for (Path directory : wanted) {
      all &= watch(directory);
    }
    return all;
  }

  private boolean watch(Path directory) {
    Object identity = identity(directory);
    Watched last = watched.get(directory);
    if (identity == null) {
      forget(directory, last);
      return false;
    }
    if (last != null && last.key().isValid() && identity.equals(last.identity())) {
      return true;
    }
    forget(directory, last);
    try {
      watched.put(directory, new Watched(identity, directory.register(service, KINDS)));
      return true;
    } catch (IOException e) {
      LOG.log(
          Level.DEBUG,
          "cannot watch the directory " + directory + " with inotify: " + FileProbe.reason(e));
      return false;
    }
  }

  private void forget(Path directory, @Nullable Watched last) {
    watched.remove(directory);
    if (last != null && watched.values().stream().noneMatch(it -> it.key().equals(last.key()))) {
      last.key().cancel();
    }
  }

  private static @Nullable Object identity(Path directory) {
    try {
      return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    } catch (IOException e) {
      return null;
    }
  }

  /** Processes the events of a signalled key. */
  void process(WatchKey key, Events events) {
    for (WatchEvent<?> event : key.pollEvents()) {
      if (event.kind().equals(StandardWatchEventKinds.OVERFLOW)
          || !(event.context() instanceof Path name)) {
        events.everything = true;
        continue;
      }
      boolean deleted = event.kind().equals(StandardWatchEventKinds.ENTRY_DELETE);
      watched.forEach((directory, watch) -> {
        if (watch.key().equals(key)) {
          process(directory.resolve(name), deleted, events);
        }
      });
    }
    if (!key.reset()) {
      events.everything = true;
    }
  }

  private void process(Path path, boolean deleted, Events events) {
    for (WatchedPath root : roots) {
      if (root.covers(path)) {
        // A removed file may have been renamed, or moved to another directory.
        events.everything |= deleted;
        events.touched.add(path);
      } else if (path.equals(root.directory())) {
        events.everything = true;
      } else if (path.startsWith(root.directory())) {
        events.others = true;
      }
    }
  }

  @Override
  public void close() {
    try {
      service.close();
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "cannot close the inotify watches: " + FileProbe.reason(e));
    }
  }
}
