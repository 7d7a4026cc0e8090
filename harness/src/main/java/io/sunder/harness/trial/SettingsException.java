package io.sunder.harness.trial;

import io.sunder.histories.history.SunderException;

/** The settings of a campaign, hunt, merge or shrink cannot be used, for example because the directory is in use. */
public final class SettingsException extends SunderException {
    private static final long serialVersionUID = 1L;

    public SettingsException(String message) {
        super(message);
    }
}
