/** Reads a Consul cluster over its HTTP API, for the mirror and the verbs. */
@NullMarked
package io.discovery.migration.consul;

import org.jspecify.annotations.NullMarked;
