/** Tests of the verbs for snapshots, with recorded responses. */
@NullMarked
package io.discovery.snapshots.verbs;

import org.jspecify.annotations.NullMarked;
