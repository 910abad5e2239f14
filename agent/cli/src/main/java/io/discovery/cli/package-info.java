/**
 * The command {@code discovery}. {@code Verbs} lists its verbs; those of a feature are in its
 * module.
 *
 * <p>Every verb except {@code agent} is a client of the HTTP API or works on local files. These
 * verbs load no class of the running agent, so that they start quickly. Names, options and output
 * columns are those of Consul.
 */
@NullMarked
package io.discovery.cli;

import org.jspecify.annotations.NullMarked;
