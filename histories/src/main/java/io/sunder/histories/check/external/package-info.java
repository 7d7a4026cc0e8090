/** The checkers of the writes and the settings of the user's own clients, which only the trace shows. */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.external;
