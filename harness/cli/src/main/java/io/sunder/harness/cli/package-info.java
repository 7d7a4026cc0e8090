/** The command line: parses arguments, calls the other packages, prints results and maps them to exit codes. */
@NullMarked
package io.sunder.harness.cli;

import org.jspecify.annotations.NullMarked;
