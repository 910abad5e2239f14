package io.discovery.agent.dns;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.client.RemoteCatalog;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.source.DiskSchedule;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the topics of a client agent on its disk, for a start without servers. {@link
 * DiskSchedule} says when. Any thread.
 */
public final class DiskCopy implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

  /** The file. Its methods block, and {@code toString} names it in the log. */
  public interface Storage {
    /** Returns null if there is no file. */
    @Nullable InputStream open() throws IOException;

    /** Replaces the content atomically. */
    void replace(byte[] content) throws IOException;
  }

  private record InFile(Path file) implements Storage {
    @Override
    public @Nullable InputStream open() throws IOException {
      return Files.isRegularFile(file) ? Files.newInputStream(file) : null;
    }

    @Override
    public void replace(byte[] content) throws IOException {
      PrivateFile.replace(file, content);
    }

    @Override
    public String toString() {
      return file.toString();
    }
  }

  private final Scheduler scheduler;
  private final Storage file;
  private final String datacenter;
  private final List<String> kept;
  private final RemoteCatalog catalog;
  private final Loop loop;
  private final DiskSchedule schedule = new DiskSchedule();
  private final WarnOnChange unwritable = new WarnOnChange(LOG);
  private volatile boolean closing;

  /**
   * The file of the last run, until its names are followed again. Guarded by this, like the next.
   */
  private @Nullable DnsCacheFile restored;

  private boolean read;
  private @Nullable Permissions writtenPermissions;

  /** The attempt to follow all names; completes with whether it has succeeded. */
  private @Nullable CompletableFuture<Boolean> following;

  /**
   * @param kept services that are followed even if nobody asks for them
   */
  public DiskCopy(
      Scheduler scheduler,
      Storage file,
      String datacenter,
      List<String> kept,
      RemoteCatalog catalog) {
    this.scheduler = scheduler;
    this.file = file;
    this.datacenter = datacenter;
    this.kept = kept;
    this.catalog = catalog;
    loop = scheduler.loop("dns-cache", this::step);
  }

  /** Returns the file in a data directory. */
  public static Storage in(Path data) {
    return new InFile(data.resolve("dns-cache"));
  }

  public void start() {
    loop.wakeWithin(DiskSchedule.STEP);
  }

  /** Returns null if this agent has never reached a server. Blocks. */
  public @Nullable LastKnown lastKnown() {
    DnsCacheFile old = restored();
    DnsCacheFile known = old == null ? inMemory() : old;
    return known == null ? null : known.lastKnown();
  }

  private synchronized @Nullable DnsCacheFile restored() {
    if (!read) {
      try (InputStream in = file.open()) {
        DnsCacheFile found = in == null ? null : DnsCacheFile.decode(in);
        restored = found != null && found.datacenter().equals(datacenter) ? found : null;
      } catch (IOException e) {
        LOG.log(
            System.Logger.Level.WARNING,
            "cannot read the DNS cache from %s (%s); the agent ignores this file, and rewrites it when a server answers"
                .formatted(file, FileFailure.why(e)));
      }
    }
    read = true;
    return restored;
  }

  private @Nullable DnsCacheFile inMemory() {
    Identity token = catalog.identities().dns();
    if (token == null) {
      return null;
    }
    Map<Topic.Subscribable, Snapshot> views = new HashMap<>();
    for (Topic each : catalog.cache().topics()) {
      CachedTopic cached = catalog.cache().find(each);
      CachedTopic.Content content = cached == null ? null : cached.peek();
      Topic.Subscribable topic =
          each instanceof Topic.OfBriefService brief
              ? new Topic.OfService(brief.name())
              : (Topic.Subscribable) each;
      boolean isList = topic instanceof Topic.Nodes || topic instanceof Topic.Services;
      if (content != null && !isList && TopicView.exists(content.view(), topic)) {
        views.put(topic, content.view());
      }
    }
    return new DnsCacheFile(
        datacenter,
        scheduler.millis() - Math.max(catalog.lastContactMillis(), catalog.freshness().ageMillis()),
        catalog.identities().settings().acls() ? token.withAcls() : Permissions.BuiltIn.ALL,
        views);
  }

  private Duration step() {
    boolean last = closing;
    if (following == null && !last && hasLeader()) {
      following = follow();
      if (!following.isDone()) {
        var _ = following.thenRun(loop::wake);
      }
    }
    if (following != null && following.isDone()) {
      followed(following.resultNow());
      following = null;
    }
    DnsCacheFile now = (following == null || last) && restored() == null ? inMemory() : null;
    if (now != null) {
      store(now, last);
    }
    if (last) {
      loop.close();
    }
    return DiskSchedule.STEP;
  }

  private boolean hasLeader() {
    return catalog.published().knownLeader();
  }

  private CompletableFuture<Boolean> follow() {
    List<Topic> topics = new ArrayList<>();
    kept.forEach(name -> topics.add(new Topic.OfService(name)));
    DnsCacheFile old = restored();
    if (old != null) {
      topics.addAll(old.views().keySet());
    }
    // One at a time: a cache takes only few topics without content, and a fleet boots together.
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
    for (Topic each : topics) {
      all = all.thenCompose(before -> fetch(each).thenApply(fetched -> before && fetched));
    }
    return all.exceptionally(_ -> false);
  }

  private CompletableFuture<Boolean> fetch(Topic topic) {
    return closing || !hasLeader()
        ? CompletableFuture.completedFuture(false)
        : scheduler
            .orTimeout(catalog.fetchForDns(topic).toCompletableFuture(), FETCH_TIMEOUT)
            .handle((_, failure) -> failure == null);
  }

  private synchronized void followed(boolean all) {
    if (restored != null && hasLeader() && schedule.supersedes(all)) {
      restored = null;
    }
  }

  private void store(DnsCacheFile now, boolean last) {
    Map<Topic, Long> marks = new HashMap<>();
    now.views().forEach((topic, view) -> marks.put(topic, TopicView.mark(view, topic)));
    boolean newPermissions = !now.permissions().equals(writtenPermissions);
    // Not the age of the file: one topic without updates must not keep the others off the disk.
    long contact = scheduler.millis() - catalog.lastContactMillis();
    if (!schedule.isDue(marks, contact, newPermissions, last)) {
      return;
    }
    try {
      file.replace(now.encode());
      schedule.stored(marks, contact);
      writtenPermissions = now.permissions();
      unwritable.clear();
    } catch (IOException e) {
      unwritable.warnFirst(
          ("cannot write the DNS cache to %s (%s); if the agent restarts while no server is"
                  + " reachable, some names may not resolve")
              .formatted(file, FileFailure.why(e)));
    }
  }

  /** Stores the last changes, unless the disk is slow. */
  @Override
  public void close() {
    closing = true;
    loop.wake();
    boolean _ = loop.awaitEnd(CLOSE_TIMEOUT);
  }
}
