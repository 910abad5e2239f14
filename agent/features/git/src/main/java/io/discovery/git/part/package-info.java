/**
 * Which keys come from Git, and from which commit.
 *
 * <p>Begin reading with {@link io.discovery.git.part.GitSource}. {@link
 * io.discovery.git.part.GitChange} stages and publishes commits ({@link
 * io.discovery.git.part.GitCommands}), and {@link io.discovery.git.part.GitState} notices keys that
 * were edited by hand.
 */
@NullMarked
package io.discovery.git.part;

import org.jspecify.annotations.NullMarked;
