/** The running instances of the user's application, as local processes or containers. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.deployment;
