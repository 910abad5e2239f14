@NullMarked
package io.discovery.config.declarations;

import org.jspecify.annotations.NullMarked;
