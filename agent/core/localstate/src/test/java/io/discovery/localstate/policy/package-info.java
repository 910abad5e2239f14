/** Tests of the readers of policies. */
@NullMarked
package io.discovery.localstate.policy;

import org.jspecify.annotations.NullMarked;
