/** The faults that only the instances of an application can have. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.fault;
