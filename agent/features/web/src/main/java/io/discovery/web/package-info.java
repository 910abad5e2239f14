/**
 * The web page: its files in the resource directory {@code page}, and the endpoints that summarise
 * health and activity for it. Begin reading with {@link io.discovery.web.WebFeature}. {@link
 * io.discovery.web.ProblemList} decides what the page and {@code discovery status} report.
 */
@NullMarked
package io.discovery.web;

import org.jspecify.annotations.NullMarked;
