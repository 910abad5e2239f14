package io.discovery.acceptance;

import java.util.List;

/** A released version, as the script {@code build-release} lists it. */
record Release(String version, String commit) {
  /** Returns all of them, the oldest first. */
  private static List<Release> all() {
    String list = Command.of("src/main/sh/build-release", "--list").text();
    return list.lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Release(words[0], words[1]))
        .toList();
  }

  /** Returns those that a test upgrades from: the last, and in the shard {@code upgrades} all. */
  static List<Release> toUpgrade() {
    List<Release> all = all();
    return Boolean.getBoolean("upgrade.all") ? all : List.of(all.getLast());
  }
}
