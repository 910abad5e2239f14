/**
 * Brings the policies and prepared queries in a server's files into the replicated state.
 *
 * <p>Every server declares all its policies in one command, and the catalog applies the difference
 * to that server's previous declaration. So a change is in effect as soon as Puppet has run on one
 * server, and the older files of the others do not undo it. The same applies to queries. {@link
 * io.discovery.config.declarations.DeclarationSync} decides when a command is sent.
 */
@NullMarked
package io.discovery.config.declarations;

import org.jspecify.annotations.NullMarked;
