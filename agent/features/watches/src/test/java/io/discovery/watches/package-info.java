@NullMarked
package io.discovery.watches;

import org.jspecify.annotations.NullMarked;
