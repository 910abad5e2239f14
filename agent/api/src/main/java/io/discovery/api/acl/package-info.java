/** The endpoints of {@code /v1/acl}: tokens, policies and roles. */
@NullMarked
package io.discovery.api.acl;

import org.jspecify.annotations.NullMarked;
