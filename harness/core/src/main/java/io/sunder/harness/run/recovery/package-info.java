/** Waits until the cluster has recovered and its clients advance. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.recovery;
