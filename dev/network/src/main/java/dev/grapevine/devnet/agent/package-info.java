/** The Java agent of a contract's probe. These classes are alone on its boot class path, so they use no library and no nested class. */
@NullMarked
package dev.grapevine.devnet.agent;

import org.jspecify.annotations.NullMarked;
