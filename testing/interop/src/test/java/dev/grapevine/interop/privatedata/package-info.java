/** Private data between our node and Go peers. */
package dev.grapevine.interop.privatedata;
