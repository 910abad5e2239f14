/**
 * The keys of the agent itself, one class for each topic; a feature declares its keys in its own
 * module. {@link io.discovery.config.keys.CoreKeys} lists the classes.
 */
@NullMarked
package io.discovery.config.keys;

import org.jspecify.annotations.NullMarked;
