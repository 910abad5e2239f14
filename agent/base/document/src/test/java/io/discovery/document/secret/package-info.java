@NullMarked
package io.discovery.document.secret;

import org.jspecify.annotations.NullMarked;
