/** Verbs for services: their definition files, registration, maintenance and health. */
@NullMarked
package io.discovery.cli.services;

import org.jspecify.annotations.NullMarked;
