/** The service for administrators, as far as it needs no channel. */
@NullMarked
package dev.grapevine.cluster.admin;

import org.jspecify.annotations.NullMarked;
