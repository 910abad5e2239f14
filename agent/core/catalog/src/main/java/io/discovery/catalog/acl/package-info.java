/**
 * Policies, roles and tokens as replicated state. It has hashes of secrets, never a secret.
 *
 * <p>Begin reading with {@link io.discovery.catalog.acl.AclState}; {@link
 * io.discovery.catalog.change.AclChange} applies the commands. What the rules allow is decided in
 * the module {@code acl}.
 */
@NullMarked
package io.discovery.catalog.acl;

import org.jspecify.annotations.NullMarked;
