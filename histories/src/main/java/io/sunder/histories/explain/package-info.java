/**
 * Explains one record of a history: all events that concern it, in order, with the nearby faults and elections and the
 * checkers' findings. The first pass over the file checks it and finds the record, and the second collects the
 * timeline. Frequent entries are reduced to the first few, the last few and a count. The package also extracts slices:
 * small histories that reproduce one finding.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.explain;
