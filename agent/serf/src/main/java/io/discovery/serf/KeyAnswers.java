package io.discovery.serf;

import io.discovery.gossip.keys.KeyAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Collects the answers to one key request. Only the gossip thread uses it. */
final class KeyAnswers {
  private final Set<String> asked;
  private final Set<String> answered = new TreeSet<>();
  private final SortedMap<String, String> messages = new TreeMap<>();
  private final SortedMap<String, Integer> keys = new TreeMap<>();
  private final SortedMap<String, List<String>> held = new TreeMap<>();
  private final SortedMap<String, Integer> primaries = new TreeMap<>();
  private final CompletableFuture<KeyReport> report = new CompletableFuture<>();
  private int failed;

  /**
   * @param asked names of the live members
   */
  KeyAnswers(List<String> asked) {
    this.asked = new TreeSet<>(asked);
  }

  CompletableFuture<KeyReport> report() {
    return report;
  }

  /**
   * Adds an answer; duplicates are ignored. The report is complete once all members have answered.
   */
  void add(String from, KeyAnswer answer) {
    if (!answered.add(from)) {
      return;
    }
    if (!answer.done()) {
      failed++;
    }
    if (!answer.message().isEmpty()) {
      messages.put(from, answer.message());
    }
    held.put(from, answer.keys());
    answer.keys().forEach(key -> keys.merge(key, 1, Integer::sum));
    if (!answer.primary().isEmpty()) {
      primaries.merge(answer.primary(), 1, Integer::sum);
    }
    if (answered.containsAll(asked)) {
      end();
    }
  }

  /** Completes the report without further answers. */
  void end() {
    List<String> silent = new ArrayList<>(asked);
    silent.removeAll(answered);
    boolean _ =
        report.complete(
            new KeyReport(
                Math.max(asked.size(), answered.size()),
                answered.size(),
                failed,
                messages,
                keys,
                held,
                primaries,
                silent));
  }
}
