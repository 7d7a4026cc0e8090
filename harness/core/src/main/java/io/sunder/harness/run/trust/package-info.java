/** What a scenario does outside its run, and whether the user has accepted that. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.trust;
