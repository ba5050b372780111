/** The orderer and the peers of a development network, and the deployment of contracts on them. */
@NullMarked
package dev.grapevine.devnet.nodes;

import org.jspecify.annotations.NullMarked;
