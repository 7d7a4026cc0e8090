/** The commands {@code sunder bench} and {@code sunder selftest}. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.cli;
