/** The web page in a real browser: Debian's Chromium, driven by Selenium. */
@NullMarked
package io.discovery.acceptance.web;

import org.jspecify.annotations.NullMarked;
