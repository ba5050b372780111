/** The gateway's submissions, which go to the orderers directly or through another peer of the organisation. */
@NullMarked
package dev.grapevine.services.gateway.ordering;

import org.jspecify.annotations.NullMarked;
