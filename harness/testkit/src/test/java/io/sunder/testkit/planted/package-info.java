/**
 * Plants violations in the histories of real runs, and counts those that the checker misses. This package decides from
 * the JSON alone what the evidence forbids, and shares no code with the checker.
 */
package io.sunder.testkit.planted;
