/** Administration of a peer: Fabric's service for snapshots, and Grapevine's own for what Fabric has no call for. */
@NullMarked
package dev.grapevine.services.admin;

import org.jspecify.annotations.NullMarked;
