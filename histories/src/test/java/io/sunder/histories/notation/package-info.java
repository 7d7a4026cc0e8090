/** A compact notation for histories in tests. */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.notation;
