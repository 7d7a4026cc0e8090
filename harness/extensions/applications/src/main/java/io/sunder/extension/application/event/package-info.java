/** The events that a history has about an application. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.event;
