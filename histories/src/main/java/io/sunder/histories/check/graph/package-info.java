/**
 * Directed graphs in flat arrays, their strongly connected components, and short cycles. It knows nothing of histories.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.graph;
