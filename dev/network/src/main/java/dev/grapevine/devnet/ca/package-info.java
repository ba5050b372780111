/** A CA for each organisation, which speaks the protocol of Fabric CA. */
@NullMarked
package dev.grapevine.devnet.ca;

import org.jspecify.annotations.NullMarked;
