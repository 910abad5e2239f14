package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;

/** The result of one run of a check. */
public record CheckResult(CheckStatus status, String output) {
  static CheckResult critical(String output) {
    return new CheckResult(CheckStatus.CRITICAL, output);
  }
}
