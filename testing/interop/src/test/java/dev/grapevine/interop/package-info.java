/**
 * Scenarios with a real Fabric network, each a test class of its own. They are skipped unless {@code -Dfabric.bin}
 * says where Fabric's binaries are; {@code testing/interop/README.md} tells how to run them.
 */
@NullMarked
package dev.grapevine.interop;

import org.jspecify.annotations.NullMarked;
