/**
 * Absent instances in an agent: it declares the instances of its files ({@code Declarer}), shows
 * the absent ones, and retires machines. The record and its rules are in {@link
 * io.discovery.catalog.expected}.
 */
@NullMarked
package io.discovery.expected;

import org.jspecify.annotations.NullMarked;
