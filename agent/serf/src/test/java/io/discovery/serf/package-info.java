@NullMarked
package io.discovery.serf;

import org.jspecify.annotations.NullMarked;
