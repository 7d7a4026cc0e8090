/**
 * The verdict on a history (valid, invalid or unknown), with its anomalies and their evidence, the injected faults, and
 * availability. The package also renders a verdict as JSON and as text.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.verdict;
