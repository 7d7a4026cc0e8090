package io.sunder.harness.run.admin;

import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.AdminException;

/** A request of the run that a fault needs. Its failure is the cluster's, and not that of the harness. */
@FunctionalInterface
public interface AdminRequest<T> {
    T perform() throws InterruptedException;

    /** Performs a request, and converts a {@link RunException} to an {@link AdminException}. */
    static <T> T send(AdminRequest<T> request) {
        try {
            return request.perform();
        } catch (RunException e) {
            throw new AdminException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException("interrupted while changing a topic", e);
        }
    }
}
