package io.sunder.harness.toxiproxy;

/** A rejected or failed API request. */
final class ApiException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** Takes the HTTP status, and the text of the response's {@code error} field. */
    ApiException(int status, String message) {
        super(message);
        this.status = status;
    }

    static ApiException badBody(String reason) {
        return new ApiException(400, "bad request body: " + reason);
    }

    int status() {
        return status;
    }
}
