/**
 * Why a request was refused, for programs: {@link io.discovery.catalog.refusal.RefusalCode}.
 * Messages are for people. Only {@link io.discovery.catalog.refusal.ReleasedTexts} reads them,
 * because the versions up to 0.4.0 send no codes.
 */
@NullMarked
package io.discovery.catalog.refusal;

import org.jspecify.annotations.NullMarked;
