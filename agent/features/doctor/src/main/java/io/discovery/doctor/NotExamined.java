package io.discovery.doctor;

import java.io.IOException;

/** Ends a probe that lacks something it needs. */
final class NotExamined extends IOException {
  private static final long serialVersionUID = 1L;

  private final String remedy;

  NotExamined(String why, String remedy) {
    super(why);
    this.remedy = remedy;
  }

  Finding finding() {
    return Finding.unknown(String.valueOf(getMessage()), remedy);
  }
}
