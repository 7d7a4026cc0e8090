/** Presents runs to users: live status on the terminal, and self-contained HTML reports. No report needs a cluster. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.report;
