/** Data that a program shares with the other members: {@link dev.grapevine.node.data.SharedData}. */
@NullMarked
package dev.grapevine.node.data;

import org.jspecify.annotations.NullMarked;
