/** The client's side of a deployment: policies, collections, packages and proposals. */
@NullMarked
package dev.grapevine.chaincode.deploy;

import org.jspecify.annotations.NullMarked;
