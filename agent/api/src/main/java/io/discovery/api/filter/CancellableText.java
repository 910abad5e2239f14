package io.discovery.api.filter;

/**
 * A text that runs a task regularly while it is read; an exception of the task ends the reading.
 */
final class CancellableText implements CharSequence {
  /**
   * Number of characters read between two runs; a power of two. The longest expressions take about
   * a millisecond for so many.
   */
  private static final int INTERVAL = 64;

  private final String text;
  private final Runnable task;
  private int reads;

  CancellableText(String text, Runnable task) {
    this.text = text;
    this.task = task;
  }

  @Override
  public char charAt(int index) {
    reads++;
    if (reads % INTERVAL == 0) {
      task.run();
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.subSequence(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
