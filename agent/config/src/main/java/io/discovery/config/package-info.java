/**
 * Reads the agent's own configuration, strictly and once at the start. Begin reading with {@link
 * io.discovery.config.ConfigReader}; its result is {@link io.discovery.config.AgentConfig}.
 *
 * <p><b>Keys</b> are declared in the sections of a {@link io.discovery.config.schema.ConfigSchema}:
 * those of {@code io.discovery.config.keys}, and one for each feature. A key either has an effect,
 * or is known from Consul and has none here (accepted with a notice), or enables protection that
 * this version does not provide (refused, because an operator would rely on it). Any other key is
 * refused, and the error suggests the most similar one.
 *
 * <p><b>Sources</b> are read in the order of the command line, the files of a directory by name.
 * Later values override earlier ones, lists are combined, options override files, and {@code -hcl}
 * overrides both. The same files may contain definitions of services and checks; {@code
 * io.discovery.config.files} reads them and never merges them. They may also contain followed keys,
 * such as {@code watches}, which a running agent reads again after every change.
 *
 * <p><b>Restarts.</b> The files with which an agent has served are stored for a restart that finds
 * broken ones: {@link io.discovery.config.LastGoodConfiguration}.
 */
@NullMarked
package io.discovery.config;

import org.jspecify.annotations.NullMarked;
