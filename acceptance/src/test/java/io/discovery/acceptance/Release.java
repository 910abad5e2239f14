package io.discovery.acceptance;

import java.util.List;

/** A released version, as the script {@code build-release} lists it. */
record Release(String version, String commit) {
  /** Returns all of them, the oldest first. */
  static List<Release> all() {
    String list = Command.of("src/main/sh/build-release", "--list").text();
    return list.lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Release(words[0], words[1]))
        .toList();
  }
}
