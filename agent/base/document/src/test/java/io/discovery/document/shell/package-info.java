/** Tests of printed commands. */
@NullMarked
package io.discovery.document.shell;

import org.jspecify.annotations.NullMarked;
