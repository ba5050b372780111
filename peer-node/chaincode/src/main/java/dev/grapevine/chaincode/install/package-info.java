/** The chaincode packages that administrators have installed on this peer. */
@NullMarked
package dev.grapevine.chaincode.install;

import org.jspecify.annotations.NullMarked;
