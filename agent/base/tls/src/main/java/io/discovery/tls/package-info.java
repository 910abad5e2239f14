/**
 * TLS: the agent's certificates, and which peers it accepts. Begin with {@link
 * io.discovery.tls.Tls}.
 *
 * <p><b>Problem.</b> Certificates are renewed and revoked while the agent runs, by programs that do
 * not notify it and write one file after the other. Restarting the agent for each renewal would
 * disturb the cluster, and a revoked peer must not stay connected for as long as its connection
 * lasts.
 *
 * <p><b>Design.</b> The content of the files at one moment becomes one immutable {@link
 * io.discovery.tls.Credentials}. If a certificate does not match its key, or a file is incomplete,
 * the previous credentials stay in effect. {@link io.discovery.tls.Tls} holds the credentials of
 * one port and adds TLS to its connections (the JDK's engine in Netty's handler); each connection
 * uses the credentials that are in effect when it begins. {@link io.discovery.tls.CertificateWatch}
 * reads the files again when they change. Handshakes wait for one thread in a {@link
 * io.discovery.tls.HandshakeQueue}. Most of their time is one signature, which {@link
 * io.discovery.tls.RsaSigner} leaves to OpenSSL.
 *
 * <p><b>Invariants.</b> No event loop reads a file, signs or verifies. Sessions are never resumed
 * across a change of certificates. After each change every open connection is checked again, and
 * closed if its certificate would be refused now.
 *
 * <p>Deliberately absent: online certificate status requests (OCSP), issuing certificates, and
 * sessions that outlast a server's process. Whoever read the stored key of their tickets could pose
 * as any agent.
 *
 * <p>Puppet's private key belongs to root. The unit {@code discovery-tls.service} copies it for the
 * agent's process alone ({@code ProtectedKey}).
 */
@NullMarked
package io.discovery.tls;

import org.jspecify.annotations.NullMarked;
