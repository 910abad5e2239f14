/**
 * The one model of a service's health.
 *
 * <p>{@link io.discovery.catalog.health.ServiceHealth} says in which state a service is, and which
 * of its instances serve. The page, {@code status}, messages and metrics read it. The timeline and
 * the budget of turns follow single instances, and so read its parts: {@link
 * io.discovery.catalog.registry.InstanceState} and {@link
 * io.discovery.catalog.registry.InstanceSelection}, by which DNS answers and {@code why} explains.
 * No view compares statuses itself.
 */
@NullMarked
package io.discovery.catalog.health;

import org.jspecify.annotations.NullMarked;
