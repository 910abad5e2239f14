@NullMarked
package io.discovery.agent.datacenters;

import org.jspecify.annotations.NullMarked;
