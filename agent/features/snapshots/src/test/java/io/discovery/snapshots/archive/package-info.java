/** Tests of archives: an intact one is read unchanged, any other is refused with the reason. */
@NullMarked
package io.discovery.snapshots.archive;

import org.jspecify.annotations.NullMarked;
