package io.sunder.extension.application.run;

/**
 * Thrown if a command of the user fails, or records cannot be read. Unless it is {@code permanent}, a later attempt may
 * succeed.
 */
final class ListingException extends Exception {
    private static final long serialVersionUID = 1L;

    final boolean permanent;

    ListingException(String problem, boolean permanent) {
        super(problem);
        this.permanent = permanent;
    }

    /** Returns the message, which is never null. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
