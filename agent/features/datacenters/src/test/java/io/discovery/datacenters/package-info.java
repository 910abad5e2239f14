@NullMarked
package io.discovery.datacenters;

import org.jspecify.annotations.NullMarked;
