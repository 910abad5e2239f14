/**
 * The key-value store.
 *
 * <p>Begin reading with {@link io.discovery.catalog.kv.KvStore}; {@link
 * io.discovery.catalog.change.KvChange} stores and deletes keys. An entry names the session that
 * holds it, but the rules of locks are in {@link io.discovery.catalog.sessions}.
 */
@NullMarked
package io.discovery.catalog.kv;

import org.jspecify.annotations.NullMarked;
