package io.sunder.histories.history;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes an I/O failure for the user. For the most common failures, Java's message is only the path. */
public final class IoReason {
    private IoReason() {}

    /** Returns a description such as {@code permission denied: /srv/store}. */
    public static String of(IOException problem) {
        if (problem instanceof FileSystemException file && file.getReason() == null) {
            return describe(file) + ": " + file.getMessage();
        }
        return problem.getMessage() == null ? problem.getClass().getSimpleName() : problem.getMessage();
    }

    private static String describe(FileSystemException problem) {
        if (problem instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (problem instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (problem instanceof FileAlreadyExistsException) {
            return "file already exists";
        }
        return problem instanceof DirectoryNotEmptyException
                ? "directory is not empty"
                : problem.getClass().getSimpleName().replace("Exception", "");
    }
}
