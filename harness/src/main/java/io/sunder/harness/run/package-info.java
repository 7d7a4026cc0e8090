/** Executes one scenario on one cluster. Data flows one way: scenario, run, history on disk, check, verdict. */
@NullMarked
package io.sunder.harness.run;

import org.jspecify.annotations.NullMarked;
