/**
 * What the harness knows of a user's application, and the reader of its topics, which the JUnit assertions also use.
 * The extension {@code applications} has the rest.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.application;
