/** Thousands of client agents in one process, for {@code bench/scale.py}. */
@NullMarked
package io.discovery.generator;

import org.jspecify.annotations.NullMarked;
