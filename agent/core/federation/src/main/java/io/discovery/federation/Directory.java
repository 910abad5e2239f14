package io.discovery.federation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The other datacenters and their servers.
 *
 * <p>A datacenter is <b>declared</b> by name in the configuration, or belongs to the <b>pool</b>:
 * it was found at an address of {@code retry_join_wan} or {@code join -wan}, or another datacenter
 * of the pool has announced it. Declared datacenters are not announced to others.
 *
 * <p>Immutable. Addresses are {@code host:port}; names of datacenters are in lower case.
 *
 * @param own name of this datacenter
 * @param seeds addresses of {@code retry_join_wan} and {@code start_join_wan}
 * @param joined addresses of {@code join -wan}
 * @param learned the servers of each datacenter, as they were last announced
 */
public record Directory(
    String own,
    List<String> seeds,
    List<String> joined,
    SortedMap<String, DatacenterSettings> declared,
    SortedMap<String, Learned> learned) {
  /** Most other datacenters. */
  public static final int MAX_DATACENTERS = 64;

  /** Most servers of one datacenter, and most addresses of {@code join -wan}. */
  public static final int MAX_SERVERS = 32;

  /**
   * The servers of a datacenter.
   *
   * @param inPool false if the datacenter is declared
   */
  public record Learned(List<Announcement.Server> servers, boolean inPool) {}

  /**
   * An address to connect to.
   *
   * @param datacenter expected there; empty if any may answer
   * @param node expected there; empty if the address is configured
   */
  public record Target(String address, String datacenter, String node) {}

  public Directory {
    seeds = List.copyOf(seeds);
    joined = List.copyOf(joined);
    declared = Collections.unmodifiableSortedMap(new TreeMap<>(declared));
    learned = Collections.unmodifiableSortedMap(new TreeMap<>(learned));
  }

  /** Returns a directory that knows no datacenter yet. */
  public static Directory of(String own, List<String> seeds) {
    return new Directory(own, seeds, List.of(), new TreeMap<>(), new TreeMap<>());
  }

  /** Returns whether the text can be the name of a datacenter. */
  public static boolean isName(String text) {
    return text.matches("[a-z0-9_-]{1,63}");
  }

  /**
   * Adds what an earlier run has learned. If {@code retry_join_wan} has changed since, the pool is
   * found anew, so that removing an address there withdraws the trust in it.
   */
  public Directory restore(Directory stored) {
    SortedMap<String, Learned> kept = new TreeMap<>(stored.learned);
    if (!Set.copyOf(stored.seeds).equals(Set.copyOf(seeds))) {
      kept.values().removeIf(Learned::inPool);
    }
    return stored.own.equals(own) ? new Directory(own, seeds, stored.joined, declared, kept) : this;
  }

  /**
   * Replaces the declared datacenters. An entry for this datacenter is ignored, so that all can
   * have the same configuration.
   */
  public Directory declare(List<DatacenterSettings> all) {
    SortedMap<String, DatacenterSettings> now = new TreeMap<>();
    all.forEach(each -> now.put(each.name(), each));
    now.remove(own);
    SortedMap<String, Learned> kept = new TreeMap<>(learned);
    kept.entrySet().removeIf(each -> each.getValue().inPool() == now.containsKey(each.getKey()));
    declared.forEach((name, before) -> {
      DatacenterSettings after = now.get(name);
      if (after != null && !after.servers().containsAll(before.servers())) {
        kept.remove(name);
      }
    });
    return new Directory(own, seeds, joined, now, kept);
  }

  /** Adds an address of {@code join -wan}. Beyond the limit, the oldest one is dropped. */
  public Directory join(String address) {
    List<String> all = new ArrayList<>(joined);
    all.remove(address);
    all.add(address);
    return new Directory(
        own,
        seeds,
        all.subList(Math.max(0, all.size() - MAX_SERVERS), all.size()),
        declared,
        learned);
  }

  /**
   * Forgets a datacenter of the pool.
   *
   * @param dialed the addresses at which it has answered
   */
  public Directory remove(String datacenter, Set<String> dialed) {
    SortedMap<String, Learned> kept = new TreeMap<>(learned);
    List<String> others = new ArrayList<>(joined);
    others.removeAll(dialed);
    servers(datacenter).forEach(each -> others.remove(each.address()));
    kept.remove(datacenter);
    return new Directory(own, seeds, others, declared, kept);
  }

  /** Takes the announcement of an admitted server. */
  public Directory learn(String datacenter, Announcement announcement) {
    boolean inPool = !declared.containsKey(datacenter);
    SortedMap<String, Learned> all = new TreeMap<>(learned);
    // A server without a cluster knows no servers.
    if (!announcement.servers().isEmpty() || !all.containsKey(datacenter)) {
      put(all, datacenter, announcement.servers(), inPool);
    }
    announcement
        .pool()
        .forEach((name, servers) -> {
          if (inPool && !name.equals(own) && !declared.containsKey(name)) {
            addServers(all, name, servers);
          }
        });
    return new Directory(own, seeds, joined, declared, all);
  }

  /** A datacenter knows its own servers best, so a third one only adds those that are missing. */
  private static void addServers(
      SortedMap<String, Learned> all, String datacenter, List<Announcement.Server> servers) {
    Learned before = all.get(datacenter);
    List<Announcement.Server> known = before == null ? List.of() : before.servers();
    boolean anyKnown =
        known.stream()
            .anyMatch(
                one -> servers.stream().anyMatch(each -> each.address().equals(one.address())));
    if (!anyKnown && !servers.isEmpty()) {
      put(all, datacenter, Stream.concat(servers.stream(), known.stream()).toList(), true);
    }
  }

  private static void put(
      SortedMap<String, Learned> all,
      String name,
      List<Announcement.Server> servers,
      boolean inPool) {
    if (isName(name) && (all.containsKey(name) || all.size() < MAX_DATACENTERS)) {
      all.put(name, new Learned(servers.stream().limit(MAX_SERVERS).toList(), inPool));
    }
  }

  /** Returns the names of all other datacenters. */
  public SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>(declared.keySet());
    learned.forEach((name, known) -> {
      if (known.inPool()) {
        names.add(name);
      }
    });
    return names;
  }

  /** Returns the servers that a datacenter has announced. */
  public List<Announcement.Server> servers(String datacenter) {
    Learned known = learned.get(datacenter);
    return known == null || known.inPool() == declared.containsKey(datacenter)
        ? List.of()
        : known.servers();
  }

  /** Returns the configured addresses at which a datacenter of that name may be. */
  public List<String> configured(String datacenter) {
    DatacenterSettings settings = declared.get(datacenter);
    return settings == null
        ? Stream.concat(seeds.stream(), joined.stream()).toList()
        : settings.servers();
  }

  /** Returns the addresses whose hosts may connect as that datacenter without a certificate. */
  public List<String> admitted(String datacenter) {
    return Stream.concat(
            configured(datacenter).stream(),
            servers(datacenter).stream().map(Announcement.Server::address))
        .toList();
  }

  /** Returns all addresses to connect to. */
  public List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    configured("").forEach(each -> targets.add(new Target(each, "", "")));
    for (String name : names()) {
      DatacenterSettings settings = declared.get(name);
      if (settings != null && !settings.dial()) {
        continue;
      }
      List<String> configured = configured(name);
      if (settings != null) {
        configured.forEach(each -> targets.add(new Target(each, name, "")));
      }
      for (Announcement.Server each : servers(name)) {
        if (!configured.contains(each.address())) {
          targets.add(new Target(each.address(), name, each.node()));
        }
      }
    }
    return targets;
  }
}
