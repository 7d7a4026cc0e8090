/** Compares the checker's rulings with the {@linkplain io.sunder.testkit.oracle oracle's}, on simulated episodes. */
package io.sunder.testkit.comparison;
