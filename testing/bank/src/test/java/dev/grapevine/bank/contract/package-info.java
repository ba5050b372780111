/** The bank's chaincode on Fabric's Java shim, and the controls with which faults slow it down or stop it. */
@NullMarked
package dev.grapevine.bank.contract;

import org.jspecify.annotations.NullMarked;
