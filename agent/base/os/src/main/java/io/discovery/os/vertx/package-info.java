/**
 * All uses of classes that are not public API of Vert.x. Any release may change those, so an update
 * of Vert.x needs a look at this package only. Each use says why the public API does not do.
 */
@NullMarked
package io.discovery.os.vertx;

import org.jspecify.annotations.NullMarked;
