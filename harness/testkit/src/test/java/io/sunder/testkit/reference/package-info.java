/** A slow reference checker, written directly from the definitions, and tests that the real checkers agree with it. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.reference;
