/** Summaries of campaigns and hunts: tables, HTML, JUnit XML, GitHub annotations, trends, and a server for a store. */
@NullMarked
package io.sunder.harness.search.summary;

import org.jspecify.annotations.NullMarked;
