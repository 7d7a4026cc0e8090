/** Moves the bytes of a proxied connection through its stages. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.proxy.flow;
