/** Groups the violations of a run by their signatures, which name the known bugs that explain them. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.diagnosis;
