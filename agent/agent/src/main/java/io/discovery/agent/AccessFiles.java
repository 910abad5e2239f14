package io.discovery.agent;

import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.IdentitySource;
import io.discovery.runtime.Scheduler;
import io.discovery.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The parts of access control that are kept in the data directory. */
record AccessFiles(AccessConfig config, AgentTokens tokens, AuditLog audit) {
  static AccessFiles open(AccessConfig config, Path data, ShutdownStack parts) throws IOException {
    AuditLog audit = new AuditLog(Scheduler.SYSTEM, config.audit(), data);
    parts.started(audit::close);
    return new AccessFiles(config, new AgentTokens(config.acl(), data), audit);
  }

  AccessControl control(IdentitySource identities, @Nullable Tls tls) {
    AccessControl control = new AccessControl(config, identities, tokens, audit);
    if (tls != null) {
      control.setCertname(tls.certname());
    }
    return control;
  }
}
