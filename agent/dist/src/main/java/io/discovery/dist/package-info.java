/**
 * Builds the distribution: a directory that runs on hosts without Java and can be copied to any
 * place.
 *
 * <p>Begin reading with {@link io.discovery.dist.Assemble}, which Maven runs. The distribution
 * consists of a runtime image that contains the code (jlink), the launcher, and three ahead-of-time
 * caches (JEP 514) for servers, client agents and the other commands. Its directory {@code share}
 * has the manual, the man pages and the completion for shells. {@link io.discovery.dist.Sbom} lists
 * what others have written.
 *
 * <p><b>Training.</b> A cache is recorded during a training run: a real agent on free ports of
 * 127.0.0.1 gets typical requests and is then stopped. Code that the training run does not execute
 * starts cold. If you add an interface that most sites use, add a request to {@link
 * io.discovery.dist.TrainingRequests}, and a frequent one to {@link
 * io.discovery.dist.TrainingLoad}. Library classes that are too old for a cache get a newer format
 * ({@link io.discovery.dist.ClassFileUpgrade}). The project's own classes are shipped as they were
 * compiled and tested.
 *
 * <p><b>Guarantees.</b> The finished directory is replaced by a rename, so that a running agent
 * keeps its open files. A step is skipped if its inputs have the same content as before. The
 * directory contains no path of the build host.
 *
 * <p>{@code src/main/deb/build} makes the Debian package from the finished directory. There are no
 * packages for other operating systems and no signatures.
 */
@NullMarked
package io.discovery.dist;

import org.jspecify.annotations.NullMarked;
