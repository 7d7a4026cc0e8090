package io.sunder.harness.runtime.container;

import io.sunder.histories.history.SunderException;

/** The available images do not contain the target, or do not support a fault. Nothing has been started. */
public final class UnsupportedImageException extends SunderException {
    private static final long serialVersionUID = 1L;

    UnsupportedImageException(String message) {
        super(message);
    }
}
