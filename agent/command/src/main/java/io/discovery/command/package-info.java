/**
 * What the verbs of the command {@code discovery} have in common, and the client of Consul's HTTP
 * API.
 *
 * <p>Begin reading with {@code Verb}. A verb that sends requests is an {@code ApiVerb}, and gets an
 * {@code ApiClient} from its options. No class here loads one of the running agent, so that a verb
 * starts quickly.
 *
 * <p>Options are written with one dash ({@code -http-addr=…}); two dashes mean the same.
 */
@NullMarked
package io.discovery.command;

import org.jspecify.annotations.NullMarked;
