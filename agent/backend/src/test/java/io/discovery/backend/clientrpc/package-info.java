@NullMarked
package io.discovery.backend.clientrpc;

import org.jspecify.annotations.NullMarked;
