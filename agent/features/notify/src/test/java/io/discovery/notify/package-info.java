@NullMarked
package io.discovery.notify;

import org.jspecify.annotations.NullMarked;
