package io.discovery.agent.dns;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.client.RemoteCatalog;
import io.discovery.federation.CachedTopic;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the names that a client agent follows on its disk, for a start without servers. Any thread.
 */
public final class DnsCache implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** New names and permissions are stored within this time. */
  private static final Duration STEP = Duration.ofSeconds(5);

  /** Changes of health are stored at most this often, ms, because some flap all day. */
  private static final long CHANGED_MILLIS = 30_000;

  /** An unchanged file is written this often, ms, so that its age is known after a crash. */
  private static final long UNCHANGED_MILLIS = 600_000;

  /** Servers that have just started may refuse a name for a while; the file stays so long. */
  private static final int MAX_ATTEMPTS = 60;

  private static final long FETCH_SECONDS = 30;
  private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

  private final Path file;
  private final String datacenter;
  private final List<String> kept;
  private final RemoteCatalog catalog;
  private final Loop loop = Scheduler.SYSTEM.loop("dns-cache", this::step);
  private volatile boolean closing;

  /**
   * The file of the last run, until its names are followed again. Guarded by this, like the next.
   */
  private @Nullable DnsCacheFile restored;

  private boolean read;
  private Map<Topic, Long> writtenMarks = Map.of();
  private @Nullable Permissions writtenPermissions;
  private long writtenAt;
  private boolean failing;
  private int attempts;

  /**
   * @param kept services that are followed even if nobody asks for them
   */
  public DnsCache(Path data, String datacenter, List<String> kept, RemoteCatalog catalog) {
    file = data.resolve("dns-cache");
    this.datacenter = datacenter;
    this.kept = kept;
    this.catalog = catalog;
  }

  public void start() {
    loop.wakeWithin(STEP);
  }

  /** Returns null if this agent has never reached a server. Blocks. */
  public @Nullable LastKnown lastKnown() {
    DnsCacheFile old = restored();
    DnsCacheFile known = old == null ? inMemory() : old;
    return known == null ? null : known.lastKnown();
  }

  private synchronized @Nullable DnsCacheFile restored() {
    if (!read && Files.isRegularFile(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        DnsCacheFile found = DnsCacheFile.decode(in);
        restored = found.datacenter().equals(datacenter) ? found : null;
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
        System.currentTimeMillis() - catalog.lastContactMillis(),
        catalog.identities().settings().acls() ? token.withAcls() : Permissions.BuiltIn.ALL,
        views);
  }

  private Duration step() {
    boolean last = closing;
    if (!last && catalog.published().knownLeader()) {
      follow();
    }
    DnsCacheFile now = restored() == null ? inMemory() : null;
    if (now != null) {
      store(now, last);
    }
    if (last) {
      loop.close();
    }
    return STEP;
  }

  private void follow() {
    List<Topic> topics = new ArrayList<>();
    kept.forEach(name -> topics.add(new Topic.OfService(name)));
    DnsCacheFile old = restored();
    if (old != null) {
      topics.addAll(old.views().keySet());
    }
    // One at a time: a cache takes only few topics without content, and a fleet boots together.
    boolean complete = true;
    for (Topic each : topics) {
      complete &=
          catalog
              .fetchForDns(each)
              .toCompletableFuture()
              .orTimeout(FETCH_SECONDS, TimeUnit.SECONDS)
              .handle((_, failure) -> failure == null)
              .join();
      if (!catalog.published().knownLeader()) {
        return;
      }
    }
    if (old == null || (!complete && ++attempts < MAX_ATTEMPTS)) {
      return;
    }
    synchronized (this) {
      restored = null;
    }
  }

  private void store(DnsCacheFile now, boolean last) {
    Map<Topic, Long> marks = new HashMap<>();
    now.views().forEach((topic, view) -> marks.put(topic, TopicView.mark(view, topic)));
    long pause = !marks.equals(writtenMarks) ? (last ? 0 : CHANGED_MILLIS) : UNCHANGED_MILLIS;
    if (writtenMarks.keySet().containsAll(marks.keySet())
        && now.permissions().equals(writtenPermissions)
        && Math.abs(now.confirmedMillis() - writtenAt) < pause) {
      return;
    }
    try {
      PrivateFile.replace(file, now.encode());
      writtenMarks = marks;
      writtenPermissions = now.permissions();
      writtenAt = now.confirmedMillis();
      failing = false;
    } catch (IOException e) {
      LOG.log(
          failing ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
          ("cannot write the DNS cache to %s (%s); if the agent restarts while no server is"
                  + " reachable, some names may not resolve")
              .formatted(file, FileFailure.why(e)));
      failing = true;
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
