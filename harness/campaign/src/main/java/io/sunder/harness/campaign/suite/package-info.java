/** Suites: sets of scenarios that say what fails, and take all settings from the user's own files. */
@NullMarked
package io.sunder.harness.campaign.suite;

import org.jspecify.annotations.NullMarked;
