/**
 * Files that follow the catalog. Begin reading with {@link io.discovery.templates.TemplateLoop}.
 * The agent renders a file; the root helper {@code apply-templates} in {@code src/main/helper}
 * validates and writes it, and reloads its consumer.
 */
@NullMarked
package io.discovery.templates;

import org.jspecify.annotations.NullMarked;
