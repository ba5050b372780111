/** Go's {@code text/template}, with which Fabric's builder for chaincode services fills in {@code connection.json}. */
@NullMarked
package dev.grapevine.chaincode.template;

import org.jspecify.annotations.NullMarked;
