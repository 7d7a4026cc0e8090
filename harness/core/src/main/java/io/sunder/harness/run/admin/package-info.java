/** The requests with which a run creates topics and configures its cluster. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.admin;
