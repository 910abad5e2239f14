/** Decides who may read and write what. A deterministic core: it has no clock, thread or socket. */
@NullMarked
package io.discovery.access;

import org.jspecify.annotations.NullMarked;
