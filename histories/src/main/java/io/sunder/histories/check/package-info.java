/**
 * The entry point of the checkers. {@code HistoryCheck} indexes a history, {@code Checkers} runs the checkers in order
 * of precedence, and {@code UnknownReasons} decides whether a history without violations proves enough.
 *
 * <p>The subpackages are layers: {@code anomaly} uses {@code rule} and {@code finding}, which use {@code index} and
 * {@code timeline}; {@code graph} stands alone.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check;
