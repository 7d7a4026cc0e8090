/**
 * Collects, counts and locates the findings of the checkers.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.finding;
