@NullMarked
package io.discovery.localstate.plugin;

import org.jspecify.annotations.NullMarked;
