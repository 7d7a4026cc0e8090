package io.sunder.harness.proxy.flow;

/** A rejected or failed API request. */
public final class ApiException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** Takes the HTTP status, and the text of the response's {@code error} field. */
    public ApiException(int status, String message) {
        super(message);
        this.status = status;
    }

    public static ApiException badBody(String reason) {
        return new ApiException(400, "bad request body: " + reason);
    }

    public int status() {
        return status;
    }
}
