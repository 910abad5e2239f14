/** Tests of the readers of policies. */
@NullMarked
package io.discovery.local.policy;

import org.jspecify.annotations.NullMarked;
