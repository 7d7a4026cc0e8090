/**
 * Decides when faults are injected and healed. Contains written and random schedules, and the scheduler, which records
 * each fault's witness and always heals it.
 */
@NullMarked
package io.sunder.harness.fault.nemesis;

import org.jspecify.annotations.NullMarked;
