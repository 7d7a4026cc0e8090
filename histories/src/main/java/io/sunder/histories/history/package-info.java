/**
 * The history data model (events, header and contract), and single-pass readers and writers for history files in JSON
 * Lines or EDN, optionally compressed.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.history;
