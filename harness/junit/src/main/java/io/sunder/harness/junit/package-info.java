/**
 * The supported API for JUnit tests. {@link SunderTest} gives each test its own cluster and workload. The test injects
 * faults, or lets a scenario do so, and asserts on the checked history. Requires JUnit Jupiter and AssertJ.
 */
@NullMarked
package io.sunder.harness.junit;

import org.jspecify.annotations.NullMarked;
