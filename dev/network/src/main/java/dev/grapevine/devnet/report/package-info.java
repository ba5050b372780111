/** Describes transactions and failed proposals for the developer. All client text is escaped. */
@NullMarked
package dev.grapevine.devnet.report;

import org.jspecify.annotations.NullMarked;
