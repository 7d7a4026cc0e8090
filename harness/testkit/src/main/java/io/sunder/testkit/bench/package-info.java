/** Benchmarks of Sunder's components, each measured against a baseline in the same run. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.bench;
