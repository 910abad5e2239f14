/**
 * Reads ACL policies. Unlike Consul, the readers refuse unknown keys, because a misspelled {@code
 * deny} rule would otherwise be ignored.
 */
@NullMarked
package io.discovery.localstate.policy;

import org.jspecify.annotations.NullMarked;
