/** The verbs {@code import} and {@code compare}. Begin reading with {@code ImportConsulCommand}. */
@NullMarked
package io.discovery.migration.verbs;

import org.jspecify.annotations.NullMarked;
