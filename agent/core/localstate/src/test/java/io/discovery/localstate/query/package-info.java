@NullMarked
package io.discovery.localstate.query;

import org.jspecify.annotations.NullMarked;
