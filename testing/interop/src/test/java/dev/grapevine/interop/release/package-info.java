/** Gives the project's recorded inputs to the Go peer of a Fabric release, and compares its answers with those of an earlier release. */
package dev.grapevine.interop.release;
