/** Tests of access control with clocks and files. */
@NullMarked
package io.discovery.agent.access;

import org.jspecify.annotations.NullMarked;
