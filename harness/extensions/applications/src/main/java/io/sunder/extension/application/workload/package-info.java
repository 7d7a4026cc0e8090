/** The description of an application, its input records, and the ids and contents of its results. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.workload;
