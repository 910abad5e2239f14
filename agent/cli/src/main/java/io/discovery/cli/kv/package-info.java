/** The verbs {@code kv} and {@code lock}. */
@NullMarked
package io.discovery.cli.kv;

import org.jspecify.annotations.NullMarked;
