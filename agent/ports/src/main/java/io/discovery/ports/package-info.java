/** Free ports for the processes that tests and the build start. Not shipped. */
@NullMarked
package io.discovery.ports;

import org.jspecify.annotations.NullMarked;
