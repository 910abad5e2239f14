package io.discovery.templates;

import io.discovery.runtime.Loop;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds the host names that resolve slowly. HAProxy resolves each name of a file at every
 * validation and reload, so one of them would delay all pools. Times are monotonic, ns. Belongs to
 * the {@link TemplateLoop}.
 */
final class HostNames {
  /** A look-up that takes longer is slow. The resolver of glibc tries its next server after 5 s. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  /** The shortest pause between two look-ups of a name. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * How long a name stays slow; caches make single look-ups prompt, and each change costs a reload.
   */
  private static final Duration HOLD = Duration.ofMinutes(10);

  /** Three silent name servers take this long with the defaults of glibc. */
  private static final Duration LONGEST = Duration.ofSeconds(30);

  /** Most addresses that are remembered; the one that was found longest ago is dropped. */
  private static final int MAX_ADDRESSES = 4_096;

  /** The system's resolver. */
  interface Lookup {
    CompletableFuture<List<InetAddress>> of(String host);
  }

  private static final class Name {
    @Nullable CompletableFuture<List<InetAddress>> pending;
    long begunAt;
    long nextAt;
    long slowUntil;
    boolean tried;
  }

  private final Lookup lookup;
  private final Loop loop;
  private final Map<String, Name> names = new HashMap<>();

  /** Also of names that no file has now: a drained member returns with its address. */
  private final LinkedHashMap<String, String> addresses;

  private final Helper helper;
  private boolean stored = true;

  HostNames(Lookup lookup, Helper helper, Loop loop) {
    this.helper = helper;
    addresses = new LinkedHashMap<>(helper.addresses());
    this.lookup = lookup;
    this.loop = loop;
  }

  /**
   * Takes the results that have arrived. Returns the slow names with their last address, or an
   * empty one.
   */
  Map<String, String> receive(long now) {
    Map<String, String> slow = new HashMap<>();
    names.forEach((host, name) -> {
      receive(host, name, now);
      if (now < name.slowUntil) {
        slow.put(host, addresses.getOrDefault(host, ""));
      }
    });
    return slow;
  }

  private void receive(String host, Name name, long now) {
    CompletableFuture<List<InetAddress>> pending = name.pending;
    if (pending == null) {
      return;
    }
    if (!pending.isDone()) {
      if (now - name.begunAt >= PROMPT.toNanos()) {
        name.slowUntil = now + HOLD.toNanos();
      }
      name.tried |= now - name.begunAt >= LONGEST.toNanos();
      return;
    }
    name.pending = null;
    name.tried = true;
    name.nextAt = now + PAUSE.toNanos();
    if (!pending.isCompletedExceptionally()) {
      List<String> found = pending.join().stream().map(InetAddress::getHostAddress).toList();
      // Name servers rotate their answers.
      String last = addresses.getOrDefault(host, "");
      addresses.putLast(host, found.contains(last) ? last : found.getFirst());
      stored &= found.contains(last);
      if (addresses.size() > MAX_ADDRESSES) {
        addresses.pollFirstEntry();
      }
    }
  }

  /** Writes the addresses if one has changed. */
  void store() throws IOException {
    if (!stored) {
      stored = true;
      helper.store(addresses);
    }
  }

  /** Starts the look-ups that are due. */
  void follow(Set<String> hosts, long now) {
    names.keySet().retainAll(hosts);
    for (String host : hosts) {
      Name name = names.computeIfAbsent(host, _ -> new Name());
      if (name.pending == null && now >= name.nextAt) {
        name.begunAt = now;
        name.pending = lookup.of(host);
        var _ = name.pending.whenComplete((_, _) -> loop.wake());
      }
      if (name.pending != null) {
        loop.wakeWithin(PROMPT);
      }
    }
  }

  /**
   * Whether a content with these names may be written now.
   *
   * @param first whether it replaces the file of an earlier process, whose members must not lose
   *     their addresses
   */
  boolean areSettled(Set<String> hosts, boolean first, long now) {
    return hosts.stream()
        .map(host -> Objects.requireNonNull(names.get(host)))
        .allMatch(name -> name.pending == null || (now < name.slowUntil && (name.tried || !first)));
  }
}
