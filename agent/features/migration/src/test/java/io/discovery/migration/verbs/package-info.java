/** Tests of the comparison of entries; the acceptance tests import from a real Consul. */
@NullMarked
package io.discovery.migration.verbs;

import org.jspecify.annotations.NullMarked;
