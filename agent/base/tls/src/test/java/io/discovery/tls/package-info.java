/** Tests of certificates in effect, renewed and revoked, on local sockets. */
@NullMarked
package io.discovery.tls;

import org.jspecify.annotations.NullMarked;
