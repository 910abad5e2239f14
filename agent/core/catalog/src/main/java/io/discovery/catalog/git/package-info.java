/**
 * Which keys come from Git, and from which commit.
 *
 * <p>Begin reading with {@link io.discovery.catalog.git.GitSource}. {@link
 * io.discovery.catalog.git.GitChange} stages and publishes commits ({@link
 * io.discovery.catalog.GitCommands}), and {@link io.discovery.catalog.git.GitState} notices keys
 * that were edited by hand. The feature {@code git} reads the repository.
 */
@NullMarked
package io.discovery.catalog.git;

import org.jspecify.annotations.NullMarked;
