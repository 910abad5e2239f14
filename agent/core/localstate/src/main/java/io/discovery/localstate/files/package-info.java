/**
 * {@link io.discovery.localstate.files.DefinitionSet} receives the content of all definition files
 * and determines which definitions are in effect.
 *
 * <p><b>Requirements.</b> Configuration management deletes, renames, rewrites and purges files in
 * any order while the agent runs. In Consul, one invalid file stops the reload of all files. Here
 * every file is independent: an invalid file is quarantined with the reason, its last good version
 * stays in effect, and all other files are unaffected.
 *
 * <p><b>Invariants.</b> At most one file owns the id of a service or check. The owner keeps the id
 * until its file no longer declares it, also over a restart. No file can remove what another file
 * declares. A service is never in effect without a check that a readable file declares for it.
 *
 * <p><b>Not included:</b> access to files and clocks (module {@code config}), running of checks,
 * and registrations over the API ({@code LocalState}).
 */
@NullMarked
package io.discovery.localstate.files;

import org.jspecify.annotations.NullMarked;
