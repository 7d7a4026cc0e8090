package io.sunder.harness.runtime.container;

import io.sunder.histories.history.SunderException;

/** A fault cannot be injected or witnessed with the available images. Nothing has been started. */
public final class UnsupportedImageException extends SunderException {
    private static final long serialVersionUID = 1L;

    UnsupportedImageException(String message) {
        super(message);
    }
}
