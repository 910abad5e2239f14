/**
 * Why a request was refused, for programs: {@link io.discovery.catalog.refusal.RefusalCode}.
 * Messages are for people. Only {@link io.discovery.catalog.refusal.ReleasedTexts} reads texts, and
 * only those that the catalog stores.
 */
@NullMarked
package io.discovery.catalog.refusal;

import org.jspecify.annotations.NullMarked;
