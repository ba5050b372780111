/**
 * Scenarios with a real Fabric network, each a test class of its own. They are skipped unless {@code -Dfabric.bin}
 * says where Fabric's binaries are; {@code docs/internals/interop.md} tells how to run them and what came out.
 */
@NullMarked
package dev.grapevine.interop;

import org.jspecify.annotations.NullMarked;
