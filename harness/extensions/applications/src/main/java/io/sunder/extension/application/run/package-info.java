/** An application under test, as a part of a run. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.run;
