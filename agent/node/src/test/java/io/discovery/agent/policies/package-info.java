@NullMarked
package io.discovery.agent.policies;

import org.jspecify.annotations.NullMarked;
