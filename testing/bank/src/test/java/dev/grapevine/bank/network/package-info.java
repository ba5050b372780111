/** The orderer, the peer processes and their clients. */
@NullMarked
package dev.grapevine.bank.network;

import org.jspecify.annotations.NullMarked;
