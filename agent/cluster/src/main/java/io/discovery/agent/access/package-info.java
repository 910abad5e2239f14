/**
 * Access control of a running agent: the core {@code io.discovery.access} with clocks, files and
 * caches. Begin with {@link io.discovery.agent.access.AccessControl}, which the listeners share.
 * Its {@link io.discovery.agent.access.IdentitySource} is the replicated state on a server, and a
 * cache of a server's answers on a client agent.
 */
@NullMarked
package io.discovery.agent.access;

import org.jspecify.annotations.NullMarked;
