/** Repeats the run of an application with a crash at each of its effects, and finds the unsafe windows. */
@NullMarked
package io.sunder.extension.application.crash;

import org.jspecify.annotations.NullMarked;
