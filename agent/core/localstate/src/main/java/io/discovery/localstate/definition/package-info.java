/**
 * Definitions of services and checks: parsing and validation of files and API requests, and the
 * choice of the definitions that are in effect.
 *
 * <p>Begin reading with {@link io.discovery.localstate.definition.DefinitionParser}, which turns
 * one document into a {@link io.discovery.localstate.definition.Declaration} or into problems.
 * {@link io.discovery.localstate.definition.DefinitionSet} receives the content of all files and
 * determines which definitions are in effect. The keys of each kind of check are in one class, such
 * as {@code HttpKeys}; {@code CheckKindTable} lists them. Keys and defaults are those of Consul
 * 1.8.
 *
 * <p><b>Requirements.</b> Configuration management deletes, renames, rewrites and purges files in
 * any order while the agent runs. In Consul, one invalid file stops the reload of all files. Here
 * every file is independent: an invalid file is quarantined with the reason, its last good version
 * stays in effect, and all other files are unaffected.
 *
 * <p><b>Invariants.</b> At most one file owns the id of a service or check. The owner keeps the id
 * until its file no longer declares it. No file can remove what another file declares.
 *
 * <p><b>Not included:</b> access to files and clocks (module {@code config}), running of checks,
 * and registrations over the API ({@code LocalState}).
 */
@NullMarked
package io.discovery.localstate.definition;

import org.jspecify.annotations.NullMarked;
