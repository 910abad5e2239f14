/**
 * Implements {@link io.discovery.git.GitRepository} with JGit and Apache SSHD. Begin with {@link
 * io.discovery.jgit.JGitOpener}.
 *
 * <p>The module and its libraries are not part of the runtime image. They are jars in {@code
 * lib/git} of the distribution, and no other module may refer to their classes. Neither the program
 * {@code git} nor any configuration file of Git or SSH is used.
 */
@NullMarked
package io.discovery.jgit;

import org.jspecify.annotations.NullMarked;
