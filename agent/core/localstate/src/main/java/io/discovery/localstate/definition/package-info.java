/**
 * Definitions of services and checks, as records. Begin reading with {@link
 * io.discovery.localstate.definition.Declaration}, which is what one file or API request declares.
 */
@NullMarked
package io.discovery.localstate.definition;

import org.jspecify.annotations.NullMarked;
