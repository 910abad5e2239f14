package io.discovery.datacenters;

import io.discovery.acl.Caller;
import io.discovery.acl.Permissions;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.Call;
import io.discovery.rpc.RefusedCall;

/** Limits the HTTP requests of another datacenter to what that datacenter may do here. */
final class InboundRequests {
  private InboundRequests() {}

  /**
   * Returns the call as this server's API may answer it. The other side names neither an agent of
   * this datacenter nor a caller of it.
   *
   * @throws IllegalArgumentException if the request is refused
   */
  static Call limit(Call call, String from, String own, boolean readOnly) {
    ForwardedRequest request = ForwardingCodec.decodeRequest(call.body());
    if (!(request.caller() instanceof Caller.Remote client) || !request.about().isEmpty()) {
      throw new IllegalArgumentException(
          "the forwarded request is refused: only ordinary HTTP API requests may be forwarded"
              + " between datacenters");
    }
    Permissions.BuiltIn permissions = client.permissions();
    if (readOnly && permissions == Permissions.BuiltIn.ALL) {
      permissions = Permissions.BuiltIn.READ_ONLY;
    }
    ForwardedRequest limited =
        new ForwardedRequest(
            request.method(),
            request.target(),
            request.headers(),
            request.body(),
            // A node of the same name here is another machine.
            request.node() + "." + from,
            "",
            new Caller.Remote(from, client.client(), permissions),
            null);
    // A token or a permissive cluster would allow more than the permissions do.
    if (readOnly && !request.method().equals("GET")) {
      throw new RefusedCall(
          RefusalCode.PERMISSION_DENIED,
          ("%s: datacenter %s has read-only access to %s; to allow writes, set read_only to false"
                  + " in its entry of \"datacenters\" on the servers of the target datacenter")
              .formatted(AccessControl.DENIED, from, own));
    }
    return new Call(call.method(), "", call.timeoutMillis(), ForwardingCodec.encode(limited));
  }
}
