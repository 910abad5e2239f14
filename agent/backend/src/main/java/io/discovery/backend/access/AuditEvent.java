package io.discovery.backend.access;

import io.discovery.acl.AuditedChange;

/**
 * One line of the audit log. It must contain no secret and no stored value.
 *
 * @param time ms since the epoch
 * @param via the client agent that forwarded the request, or empty
 * @param accessor accessor id of the token, or empty
 * @param result such as {@code done} or {@code denied}
 * @param newIndex index of the log entry that made the change, or 0
 */
public record AuditEvent(
    long time,
    String client,
    String via,
    String accessor,
    AuditedChange change,
    String result,
    long newIndex) {
  /** Length of its texts. */
  int characters() {
    return client.length() + via.length() + change.action().length() + change.object().length();
  }
}
