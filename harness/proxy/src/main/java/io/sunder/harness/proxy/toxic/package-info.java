/** The toxics that act on bytes or rewrite responses, and the registry of all types. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.proxy.toxic;
