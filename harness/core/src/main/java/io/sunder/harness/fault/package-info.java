/** The interface of a fault, what it declares, and how it selects nodes. The faults are in the packages below. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault;
