/** Tests of the restart, with a script in place of systemctl. */
@NullMarked
package io.discovery.cli.operator;

import org.jspecify.annotations.NullMarked;
