@NullMarked
package io.discovery.client;

import org.jspecify.annotations.NullMarked;
