@NullMarked
package io.discovery.localstate.explanation;

import org.jspecify.annotations.NullMarked;
