/** Summaries of campaigns and hunts: tables, HTML, JUnit XML, GitHub annotations, trends, and a server for a store. */
@NullMarked
package io.sunder.harness.summary;

import org.jspecify.annotations.NullMarked;
