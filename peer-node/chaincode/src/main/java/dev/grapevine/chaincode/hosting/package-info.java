/** Puts together the packages, launchers and endorser of one peer. */
@NullMarked
package dev.grapevine.chaincode.hosting;

import org.jspecify.annotations.NullMarked;
