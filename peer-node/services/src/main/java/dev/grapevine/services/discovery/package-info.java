/** Fabric's service discovery: clients ask for peers, a channel's configuration, and endorsement plans. */
@NullMarked
package dev.grapevine.services.discovery;

import org.jspecify.annotations.NullMarked;
