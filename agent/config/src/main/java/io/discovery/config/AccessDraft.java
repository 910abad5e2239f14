package io.discovery.config;

import io.discovery.backend.access.AccessConfig;
import io.discovery.document.Fields;
import io.discovery.document.LogText;
import io.discovery.os.AddressRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys {@code access} and {@code audit} while they are read. Lists of several files are
 * combined.
 */
final class AccessDraft {
  private static final long MIN_ROTATE_BYTES = 4 << 10;
  private static final int MAX_FILES = 1_000;

  private final AclDraft acl = new AclDraft();
  private final Set<String> serverCertnames = new HashSet<>();
  private final List<AddressRange> addresses = new ArrayList<>();
  private final Set<String> users = new HashSet<>();
  private final Set<String> hosts = new HashSet<>();
  private final Set<String> origins = new HashSet<>();
  private @Nullable Boolean enforcing;
  private Duration maxStale = AccessConfig.MAX_STALE;
  private boolean audits = true;
  private String auditPath = "audit.log";
  private long rotateBytes = 16 << 20;
  private int maxFiles = 3;

  void read(Fields fields) {
    acl.read(fields);
    addLowerCase(fields.textList("server_certnames"), serverCertnames);
    Fields access = fields.child("access");
    if (access != null) {
      access(access);
    }
    Fields audit = fields.child("audit");
    if (audit != null) {
      audit(audit);
    }
  }

  private void access(Fields access) {
    switch (access.text("mode", "").toLowerCase(Locale.ROOT)) {
      case "" -> {}
      case "enforcing" -> enforcing = true;
      case "permissive" -> enforcing = false;
      default -> access.refuse("mode", "is not a mode", "write enforcing or permissive");
    }
    for (String each : access.textList("trusted_addresses")) {
      try {
        addresses.add(AddressRange.parse(each.strip()));
      } catch (IllegalArgumentException e) {
        access.refuse(
            "trusted_addresses",
            "contains " + LogText.value(each) + ", which is not an IP address or a network",
            "write one such as 192.0.2.7 or 192.0.2.0/24");
      }
    }
    users.addAll(access.textList("trusted_users"));
    addLowerCase(access.textList("allowed_hosts"), hosts);
    addLowerCase(access.textList("allowed_origins"), origins);
    maxStale = GossipDraft.positive(access, "max_stale", maxStale);
    access.finish();
  }

  private static void addLowerCase(List<String> given, Set<String> to) {
    for (String each : given) {
      to.add(each.strip().toLowerCase(Locale.ROOT));
    }
  }

  private void audit(Fields audit) {
    audits = audit.bool("enabled", audits);
    auditPath = audit.text("path", auditPath);
    if (auditPath.isBlank() || auditPath.contains("\0")) {
      audit.refuse(
          "path", "is not the name of a file", "write one such as /var/log/discovery/audit.log");
    }
    rotateBytes = audit.integer("rotate_bytes", rotateBytes, MIN_ROTATE_BYTES, Long.MAX_VALUE);
    maxFiles = Math.toIntExact(audit.integer("rotate_max_files", maxFiles, 1, MAX_FILES));
    IgnoredKeys.accept(audit);
    audit.finish();
  }

  AccessConfig finish() {
    return new AccessConfig(
        enforcing,
        Set.copyOf(serverCertnames),
        List.copyOf(addresses),
        Set.copyOf(users),
        Set.copyOf(hosts),
        Set.copyOf(origins),
        acl.maxStale(maxStale),
        acl.finish(),
        audits ? new AccessConfig.Audit(Path.of(auditPath), rotateBytes, maxFiles) : null);
  }
}
