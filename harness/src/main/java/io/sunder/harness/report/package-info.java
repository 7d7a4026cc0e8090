/** What people see of runs: the terminal while one goes on, and pages that need nothing but a browser. No report needs a cluster. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.report;
