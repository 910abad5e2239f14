@NullMarked
package io.discovery.rpc;

import org.jspecify.annotations.NullMarked;
