/** What is said between a peer and a chaincode: registration, then for each transaction requests and answers, as Fabric's shims know them. */
@NullMarked
package dev.grapevine.chaincode.conversation;

import org.jspecify.annotations.NullMarked;
