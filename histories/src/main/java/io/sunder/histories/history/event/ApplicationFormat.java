package io.sunder.histories.history.event;

import io.sunder.histories.history.MalformedEventException;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The service with which the extension {@code applications} defines its events. This is the part that readers need;
 * the provider must be an {@code ApplicationChecker}.
 */
public interface ApplicationFormat {
    /** The provider on the class path, if there is one. */
    Optional<ApplicationFormat> PROVIDER = ServiceLoader.load(
                    ApplicationFormat.class, ApplicationFormat.class.getClassLoader())
            .findFirst();

    /** Returns the type to which the value of an event is bound. */
    Class<? extends ApplicationObservation> eventType();

    /**
     * Returns the provider.
     *
     * @throws MalformedEventException if there is none, so that a reader refuses the history
     */
    static ApplicationFormat required() {
        return PROVIDER.orElseThrow(() -> new MalformedEventException("the history of an application needs the"
                + " extension applications, which is not installed; add io.sunder:sunder-applications"));
    }
}
