package io.discovery.agent;

import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AccessMode;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.IdentitySource;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.file.Path;

/** The parts of access control that are kept in the data directory. */
record AccessFiles(AccessConfig config, AccessMode mode, AgentTokens tokens, AuditLog audit) {
  /** Must run before the catalog is opened: an empty directory shows a new installation. */
  static AccessFiles open(AccessConfig config, Path data, ShutdownStack parts) throws IOException {
    AuditLog audit = new AuditLog(Scheduler.SYSTEM, config.audit(), data);
    parts.started(audit::close);
    return new AccessFiles(
        config,
        new AccessMode(config.enforcing(), data),
        new AgentTokens(config.acl(), data),
        audit);
  }

  AccessControl control(IdentitySource identities) {
    return new AccessControl(config, identities, tokens, audit);
  }
}
