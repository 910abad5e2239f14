@NullMarked
package io.discovery.agent.clientrpc;

import org.jspecify.annotations.NullMarked;
