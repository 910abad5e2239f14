/**
 * Commands for a POSIX shell, as messages print them for a person to paste: {@link
 * io.discovery.document.shell.ShellWords}.
 */
@NullMarked
package io.discovery.document.shell;

import org.jspecify.annotations.NullMarked;
