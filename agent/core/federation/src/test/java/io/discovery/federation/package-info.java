@NullMarked
package io.discovery.federation;

import org.jspecify.annotations.NullMarked;
