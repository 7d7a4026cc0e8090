/**
 * Follows the position of each consumer while a history is read, and reports it as steps. The checks of order, groups,
 * progress and delay, and the explanations, all receive these steps. The package knows offsets, and no records.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.position;
