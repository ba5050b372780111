/** Tests the gossip service, as the example sql-ledger embeds it, beside Go peers. */
@NullMarked
package dev.grapevine.interop.service;

import org.jspecify.annotations.NullMarked;
