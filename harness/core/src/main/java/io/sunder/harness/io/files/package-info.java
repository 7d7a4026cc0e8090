/** Sunder's cache, the jars that it resolves, and files that are written or deleted safely. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.io.files;
