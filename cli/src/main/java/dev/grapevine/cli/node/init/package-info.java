/**
 * {@code grapevine node init}: makes the folder of a peer from its organisation's certificates and from what the network tells.
 * {@link dev.grapevine.cli.node.init.InitCommand} names the steps.
 */
@NullMarked
package dev.grapevine.cli.node.init;

import org.jspecify.annotations.NullMarked;
