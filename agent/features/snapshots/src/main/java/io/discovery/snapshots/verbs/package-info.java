/** The verbs {@code snapshot} and {@code operator snapshots}. */
@NullMarked
package io.discovery.snapshots.verbs;

import org.jspecify.annotations.NullMarked;
