/** Tests of the whole table of routes: those of the API and of all features. */
@NullMarked
package io.discovery.agent.routes;

import org.jspecify.annotations.NullMarked;
