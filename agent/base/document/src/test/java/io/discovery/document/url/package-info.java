@NullMarked
package io.discovery.document.url;

import org.jspecify.annotations.NullMarked;
