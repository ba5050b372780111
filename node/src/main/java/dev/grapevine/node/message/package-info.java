/** Messages and questions between the programs of members. */
@NullMarked
package dev.grapevine.node.message;

import org.jspecify.annotations.NullMarked;
