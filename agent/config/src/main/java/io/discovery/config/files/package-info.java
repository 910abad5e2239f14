/**
 * Reads the definition files in the configuration directories, and follows their changes. Begin
 * reading with {@link io.discovery.config.files.ConfigDirectories}.
 *
 * <p><b>Problem.</b> A definition file is the registration itself. Tools create, rename, rewrite
 * and remove files, and replace whole directories, without notifying the agent. They also leave
 * FIFOs, sockets and huge files, which would block or overload a reader.
 *
 * <p><b>Design.</b> One thread examines and reads all files. inotify (the JDK's {@code
 * WatchService}) wakes it for changes in each directory and in its parent. Events can be lost, and
 * links can hide changes, so it also scans at intervals: often the attributes of {@code stat},
 * rarely the contents. It passes changes to the {@link
 * io.discovery.localstate.files.DefinitionSet}, which decides what is in effect. The result goes to
 * one listener and to the log.
 *
 * <p><b>Invariants.</b> Only regular files of limited size are opened. Only names that the shell's
 * {@code *.json}, {@code *.yaml}, {@code *.yml} or {@code *.hcl} would match count. A rename is one
 * change. A directory that disappears counts as empty only after a moment, because a tool may be
 * replacing it.
 *
 * <p><b>Followed keys</b>, such as watches, are declared in the same files and follow the same
 * path: {@link io.discovery.config.schema.FollowedFiles}.
 *
 * <p><b>Not in this package:</b> subdirectories, which are not read, and the rest of the agent's
 * own configuration.
 */
@NullMarked
package io.discovery.config.files;

import org.jspecify.annotations.NullMarked;
