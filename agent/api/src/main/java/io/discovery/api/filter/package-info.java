/**
 * Filters: boolean expressions that select elements of a list, such as {@code Service.Meta.version
 * == 4 and "a" in Service.Tags}.
 *
 * <p>Begin reading with {@link io.discovery.api.filter.Filter}, then {@code FilterParser} and
 * {@code Condition}.
 *
 * <p>Clients use them to get a few elements of a long list, selected by any field of the answer. An
 * expression is parsed once and checked against the fields that elements can have, so an invalid
 * expression is refused even if the list is empty. It is evaluated on the records of the answer, so
 * every field that is shown can be used; {@code ConsulFields} adds the rest of Consul's schema. The
 * grammar is that of go-bexpr 0.1.2, which Consul uses.
 *
 * <p>Invariant: the evaluation of an element takes time in proportion to the size of the element
 * and of the expression.
 */
@NullMarked
package io.discovery.api.filter;

import org.jspecify.annotations.NullMarked;
