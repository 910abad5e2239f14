/**
 * How commands and the changes of nodes begin and end absences. Begin reading with {@link
 * io.discovery.catalog.change.expected.ExpectedChange}.
 */
@NullMarked
package io.discovery.catalog.change.expected;

import org.jspecify.annotations.NullMarked;
