/** Tests of access control with clocks and files. */
@NullMarked
package io.discovery.backend.access;

import org.jspecify.annotations.NullMarked;
