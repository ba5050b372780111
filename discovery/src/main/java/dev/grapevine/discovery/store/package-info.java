/** The interfaces through which discovery stores its incarnation and its known peers across restarts. */
@NullMarked
package dev.grapevine.discovery.store;

import org.jspecify.annotations.NullMarked;
