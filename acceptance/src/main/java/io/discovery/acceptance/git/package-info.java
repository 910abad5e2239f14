/** Git as a source of keys: repositories of the real program, served by a real sshd. */
@NullMarked
package io.discovery.acceptance.git;

import org.jspecify.annotations.NullMarked;
