/** Summaries of campaigns and hunts: tables, HTML, JUnit XML, GitHub annotations and trends. */
@NullMarked
package io.sunder.harness.campaign.summary;

import org.jspecify.annotations.NullMarked;
