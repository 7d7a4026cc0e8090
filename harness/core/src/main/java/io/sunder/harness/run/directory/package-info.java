/** The directory of a run, and the files in it. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.directory;
