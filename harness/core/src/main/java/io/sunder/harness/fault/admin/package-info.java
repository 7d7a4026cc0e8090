/** Elections, and the base of all faults that use the Admin API. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault.admin;
