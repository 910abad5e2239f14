/** Lists, counts and times in the form in which all messages for people have them. */
@NullMarked
package io.discovery.document.text;

import org.jspecify.annotations.NullMarked;
