/** Tests of the rules of access control. */
@NullMarked
package io.discovery.access;

import org.jspecify.annotations.NullMarked;
