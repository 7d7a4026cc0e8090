/** The errors that end a command without a verdict. Their messages are meant for the user. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.error;
