@NullMarked
package io.discovery.server;

import org.jspecify.annotations.NullMarked;
