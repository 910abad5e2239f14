/**
 * Types for values that can hold a secret: passwords, tokens, request bodies, headers and the
 * arguments of programs. {@link io.discovery.document.url.HttpUrl} is such a type, too.
 *
 * <p><b>Invariant.</b> {@code toString()} contains no secret, so these values, and records that
 * hold them, can be put into any message. Only {@code reveal()} returns the content. It is called
 * to use the value or to store it, and to show it to a reader who may read its file.
 *
 * <p>Readers of documents get these types from {@link io.discovery.document.SecretFields}. {@link
 * io.discovery.document.secret.Redactor} removes secrets from what other programs answer.
 */
@NullMarked
package io.discovery.document.secret;

import org.jspecify.annotations.NullMarked;
