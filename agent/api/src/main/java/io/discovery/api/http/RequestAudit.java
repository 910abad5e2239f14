package io.discovery.api.http;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Grant;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.AuditEvent;
import io.discovery.backend.access.AuditLog;
import io.discovery.catalog.Origin;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** The line of one request in the audit log. Belongs to the request's event loop. */
final class RequestAudit {
  private final Request request;
  private final AuditLog log;

  /** Whether the answer is still to be recorded. */
  boolean pending;

  /** The object to name in that line. */
  String object = "";

  RequestAudit(Request request, AuditLog log) {
    this.request = request;
    this.log = log;
  }

  /** Records the answer if that is still to be done. The query may contain secrets. */
  void answered(int status, Grant grant) {
    if (pending) {
      pending = false;
      String action = request.method() + " " + RequestLog.path(request.path());
      log.add(
          new AuditEvent(
              System.currentTimeMillis(),
              request.caller().toString(),
              via(),
              grant.accessor(),
              new AuditedChange(action, object, 0),
              status == 200 ? "done" : "status " + status,
              0));
    }
  }

  /** Records a command with its result, instead of the answer. */
  CompletionStage<CatalogAccess.Applied> submitted(
      List<AuditedChange> change, Grant grant, CompletionStage<CatalogAccess.Applied> result) {
    pending = false;
    return log.add(request.caller(), via(), grant.accessor(), change, result);
  }

  /**
   * The same client for a log entry, which does not say which agent has received the request.
   *
   * @param node name of this agent's node
   */
  Origin origin(String node, Grant grant) {
    Caller caller = request.caller();
    Credential.Agent via = request.via();
    String client = caller.toString();
    if (caller instanceof Caller.LocalUser) {
      client += " on " + (via == null ? node : via.node());
    } else if (via != null && !caller.equals(new Caller.Agent(via.node()))) {
      client += " via " + via.node();
    }
    return new Origin(client, grant.accessor());
  }

  private String via() {
    return Objects.toString(request.via(), "");
  }
}
