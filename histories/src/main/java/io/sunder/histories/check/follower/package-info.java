/**
 * Derives how each follower fared, from the protocol trace and the observer, and checks the limits on that. Each
 * duration has two bounds: the lower one can break a limit, and only the upper one can keep it.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.follower;
