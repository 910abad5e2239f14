/**
 * Access control of a running agent: the core {@code io.discovery.acl} with clocks, files and
 * caches. Begin with {@link io.discovery.backend.access.AccessControl}, which the listeners share.
 * Its {@link io.discovery.backend.access.IdentitySource} is the replicated state on a server, and a
 * cache of a server's answers on a client agent.
 */
@NullMarked
package io.discovery.backend.access;

import org.jspecify.annotations.NullMarked;
