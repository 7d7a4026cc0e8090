/**
 * The truth about a simulated run of Kafka: what each replica held at every step, what became of each record, and
 * whether the settings and the injected faults permit that. It shares no code with the checker. It reads the nodes'
 * segment files, and from the history only the clients' operations and the faults; never a broker's high watermark or
 * an event of the observer. All times are nanoseconds since the start of the simulation.
 */
package io.sunder.testkit.oracle;
