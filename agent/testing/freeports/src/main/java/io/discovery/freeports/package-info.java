/** Free ports for the processes that tests and the build start. Not shipped. */
@NullMarked
package io.discovery.freeports;

import org.jspecify.annotations.NullMarked;
