/** Tests of the launcher and the Debian package: its content, and its scripts that run as root. */
@NullMarked
package io.discovery.dist;

import org.jspecify.annotations.NullMarked;
