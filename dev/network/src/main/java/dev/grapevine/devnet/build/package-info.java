/** Recognises a contract's language, builds it with the developer's tools, and notices changes of its sources. */
@NullMarked
package dev.grapevine.devnet.build;

import org.jspecify.annotations.NullMarked;
