package io.discovery.localstate;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits how many runs of one type are active at the same time. A run that takes long frees its
 * slot for the next one, because it mostly waits. So checks that hang do not delay others, up to a
 * limit for all runs.
 */
final class CheckRunQueue {
  private final int slots;
  private final int maximum;
  private final Deque<String> waiting = new ArrayDeque<>();
  private int usedSlots;
  private int running;

  /**
   * @param slots maximum number of runs that started a short time ago
   * @param maximum maximum number of runs in total
   */
  CheckRunQueue(int slots, int maximum) {
    this.slots = slots;
    this.maximum = maximum;
  }

  void wait(String checkId) {
    waiting.add(checkId);
  }

  void forget(String checkId) {
    waiting.remove(checkId);
  }

  boolean canStart() {
    return !waiting.isEmpty() && usedSlots < slots && running < maximum;
  }

  /** Takes a slot for the check that has waited longest. */
  String next() {
    usedSlots++;
    running++;
    return waiting.remove();
  }

  /** Frees the slot of a run that takes long. */
  void markSlow() {
    usedSlots--;
  }

  void ended(boolean slow) {
    running--;
    usedSlots -= slow ? 0 : 1;
  }
}
