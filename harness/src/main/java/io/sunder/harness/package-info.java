/**
 * The harness: starts clusters, routes all their connections through the link mesh, injects faults, and checks the
 * recorded history. CONTRIBUTING.md has a diagram of the packages.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness;
