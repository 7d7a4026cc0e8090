/**
 * The features that a hunt switches on at random: cluster layouts, workloads, topic settings and client settings.
 *
 * <p>Each episode has a different subset, because one feature often hides what another reveals. For example, producers
 * that retry for a long time fill every gap with the same records (Groce et al., Swarm Testing, ISSTA 2012).
 * {@link io.sunder.extension.hunt.feature.Features} lists them.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.hunt.feature;
