/** Programs of others that are written for Consul, and a service for them to find. */
@NullMarked
package io.discovery.acceptance.tools;

import org.jspecify.annotations.NullMarked;
