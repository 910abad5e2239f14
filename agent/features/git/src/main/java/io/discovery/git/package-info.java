/**
 * Writes the files of a Git branch to the key/value store.
 *
 * <p>Begin with {@link io.discovery.git.Synchronizer}, which makes one attempt: fetch the branch,
 * compute a {@link io.discovery.git.CommitPlan}, check whether it needs an operator's consent,
 * stage it and publish it at one index. {@link io.discovery.git.SourceLoop} repeats that while this
 * server leads, and {@link io.discovery.git.GitSync} has one loop for each configured source.
 *
 * <p>All that a new leader needs is replicated ({@link io.discovery.git.part.GitSource}): the
 * commit in effect, the owned keys with their values, and the present problem. The clone in the
 * data directory is only a cache. A deletion always follows from a commit that was read completely,
 * never from an error.
 *
 * <p>This module does not depend on JGit. {@link io.discovery.git.GitLibrary} loads the
 * implementation of {@link io.discovery.git.GitRepository} when it is first needed.
 *
 * <p>The changes of a commit are the difference of two trees. The values from Git are replicated,
 * so {@code Apply} notices an edit by hand when it happens, and any leader can revert it without
 * the repository.
 *
 * <p>{@code FileKeys} turns files into keys. If you change its rules, raise {@code RULES_VERSION}
 * in {@code GitSettings}.
 */
@NullMarked
package io.discovery.git;

import org.jspecify.annotations.NullMarked;
