@NullMarked
package io.discovery.agent.declarations;

import org.jspecify.annotations.NullMarked;
