/** Typed values out of a Fabric {@code core.yaml} and the {@code CORE_…} variables over it, with all faults told at once. */
@NullMarked
package dev.grapevine.node.config;

import org.jspecify.annotations.NullMarked;
