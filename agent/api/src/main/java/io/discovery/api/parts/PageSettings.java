package io.discovery.api.parts;

/**
 * Configuration of the web page and its endpoints.
 *
 * @param enabled whether the HTTP and HTTPS ports serve the page; the read-only port always does
 * @param showValues whether the read-only port answers with the values of keys
 * @param onlyPassing whether DNS omits instances that warn
 */
public record PageSettings(boolean enabled, boolean showValues, boolean onlyPassing) {}
