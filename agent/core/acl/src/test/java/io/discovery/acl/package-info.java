/** Tests of the rules of access control. */
@NullMarked
package io.discovery.acl;

import org.jspecify.annotations.NullMarked;
