/** The verbs {@code operator} and {@code restart}, which manage the servers. */
@NullMarked
package io.discovery.cli.operator;

import org.jspecify.annotations.NullMarked;
