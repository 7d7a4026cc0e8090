/**
 * Import and export of histories. Each import format has one class, listed in
 * {@link io.sunder.histories.convert.ImportFormats}. Client log readers report to an {@code ImportListener}, which
 * writes the events. Histories can be exported as JSON Lines, EDN or CSV.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.convert;
