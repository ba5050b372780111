/** The rules in which Fabric's releases differ. No capability or block says which of them a channel's Go peers apply. */
@NullMarked
package dev.grapevine.crypto.release;

import org.jspecify.annotations.NullMarked;
