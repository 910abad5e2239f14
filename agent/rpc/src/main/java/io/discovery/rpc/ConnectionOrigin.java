package io.discovery.rpc;

import io.discovery.acl.Caller;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What is known about the peer of a new connection, independently of what it sends.
 *
 * @param known whether its address may be that of a server
 * @param caller returns its certificate, user or address, once something was received from it
 * @param server returns whether it has the certificate of a server
 * @param mutualTls whether this server would ask for its certificate if it used TLS
 */
record ConnectionOrigin(
    boolean known, Supplier<Caller> caller, BooleanSupplier server, boolean mutualTls) {}
