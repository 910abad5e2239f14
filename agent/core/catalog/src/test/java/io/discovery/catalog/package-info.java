/** Tests of the catalog: the effects of commands, and indexes that never decrease. */
@NullMarked
package io.discovery.catalog;

import org.jspecify.annotations.NullMarked;
