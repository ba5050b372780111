/** How a scope's data reaches a member that starts, and leaves a member that stops. */
@NullMarked
package dev.grapevine.data.transfer;

import org.jspecify.annotations.NullMarked;
