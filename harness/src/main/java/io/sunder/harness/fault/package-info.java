/**
 * The faults that can be injected into a cluster. Each is one class that reads and writes its YAML, injects the fault,
 * provides a witness, heals it and declares its effects. Its {@link io.sunder.harness.fault.FaultKind} declares its keys, from which
 * the JSON Schema is generated. To add a fault, write its class and register it in
 * {@link io.sunder.harness.fault.FaultKinds}.
 */
@NullMarked
package io.sunder.harness.fault;

import org.jspecify.annotations.NullMarked;
