/**
 * The catalog in the formats of other tools: targets for Prometheus, and hosts for Ansible and
 * Bolt.
 */
@NullMarked
package io.discovery.inventory;

import org.jspecify.annotations.NullMarked;
