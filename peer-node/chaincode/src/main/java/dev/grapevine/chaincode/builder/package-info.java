/** Fabric's external builders: the programs that build and run packages, and the builds that they leave. */
@NullMarked
package dev.grapevine.chaincode.builder;

import org.jspecify.annotations.NullMarked;
