/** Tests of how the configuration is read, and of what is refused. */
@NullMarked
package io.discovery.config;

import org.jspecify.annotations.NullMarked;
