/** Saved runs, which show what a change of the checkers or of the baseline does to real verdicts. */
@org.jspecify.annotations.NullMarked
package io.sunder.testkit.corpus;
