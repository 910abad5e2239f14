package io.discovery.acceptance.fleet;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the cases of a class among shards: {@code -Dpart=2/3} is the second of every three. */
final class Part {
  private Part() {}

  static <T> Stream<T> of(List<T> cases) {
    String[] part = System.getProperty("part", "1/1").split("/", 2);
    int first = Integer.parseInt(part[0]) - 1;
    int parts = Integer.parseInt(part[1]);
    return IntStream.iterate(first, at -> at < cases.size(), at -> at + parts).mapToObj(cases::get);
  }
}
