/**
 * The client operations of a history, collected in one pass into compact tables. {@code HistoryIndex} is the root.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.index;
