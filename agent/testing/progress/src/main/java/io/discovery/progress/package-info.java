/** The output of {@code ./test}, which runs JUnit's console launcher with this listener. */
@NullMarked
package io.discovery.progress;

import org.jspecify.annotations.NullMarked;
