/** The verb {@code acl}: tokens, policies and roles. */
@NullMarked
package io.discovery.cli.acl;

import org.jspecify.annotations.NullMarked;
