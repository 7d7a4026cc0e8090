/** The options, exit codes and output that commands share. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cli.option;
