package io.sunder.harness.io.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;

/** Creates private directories that are named after this process, so that a later one can delete them after a kill. */
public final class ScratchDirectory {
    private ScratchDirectory() {}

    /** Creates a directory, and deletes this user's directories with the same prefix whose processes have exited. */
    public static synchronized Path create(Path parent, String prefix) throws IOException {
        Path created = Files.createTempDirectory(
                parent, prefix + ProcessHandle.current().pid() + "-");
        UserPrincipal user = Files.getOwner(created);
        Pattern names = Pattern.compile(Pattern.quote(prefix) + "(\\d{1,10})-.*");
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent)) {
            for (Path directory : directories) {
                Matcher name = names.matcher(directory.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
                        && belongsTo(user, directory)) {
                    FileUtils.deleteQuietly(directory.toFile());
                }
            }
        }
        return created;
    }

    private static boolean belongsTo(UserPrincipal user, Path directory) throws IOException {
        try {
            return Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(user);
        } catch (NoSuchFileException e) {
            return false; // another process has just deleted it
        }
    }
}
