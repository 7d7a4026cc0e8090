/** The files that identify a simulated run, and that say whether its replays have shown the same. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.runner.replay;
