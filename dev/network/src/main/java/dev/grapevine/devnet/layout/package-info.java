/** The members of a development network, their addresses, and their files in the layout of Fabric's {@code test-network}. */
@NullMarked
package dev.grapevine.devnet.layout;

import org.jspecify.annotations.NullMarked;
