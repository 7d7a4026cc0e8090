/** Many runs: campaigns, hunts, shrinking and crash points choose runs, and a summary reports their results. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.search;
