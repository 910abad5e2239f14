/** Tests of the access to the operating system. */
@NullMarked
package io.discovery.os;

import org.jspecify.annotations.NullMarked;
