/** The calls that make up the workload. */
@NullMarked
package dev.grapevine.bank.operations;

import org.jspecify.annotations.NullMarked;
