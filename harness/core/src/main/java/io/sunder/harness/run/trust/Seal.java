package io.sunder.harness.run.trust;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runtime.ClusterRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.LoggerFactory;

/**
 * Proves that Sunder wrote a scenario file for this user on this machine, and that the file is unchanged. The proof is
 * an HMAC in the file {@value #FILE} of the same directory. Its key is private to the user, so the author of a
 * downloaded directory cannot forge it.
 *
 * <p>A published run could be sent back together with other programs, which its relative paths would then find. The
 * proof therefore holds only at the file's original path, or in the original working directory.
 *
 * <p>The user's consent to any other file is kept beside the key. It holds for one content, path and working directory.
 */
public final class Seal {
    private static final String FILE = ".seal";
    private static final String CONSENTS = "consents";
    private static final String KEY = "seal.key";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final int MAX_SEALS = 60;
    private static final int MAX_SEAL_FILE_BYTES = 4096;

    private final Supplier<Path> keyDirectory;
    private final Path workingDirectory;

    Seal(Supplier<Path> keyDirectory, Path workingDirectory) {
        this.keyDirectory = keyDirectory;
        this.workingDirectory = workingDirectory;
    }

    /** Returns the seal of the current user, whose key is in the {@link CacheDirectory}. */
    public static Seal ofThisUser() {
        return new Seal(CacheDirectory::find, Path.of("").toAbsolutePath());
    }

    /**
     * Writes a scenario file atomically, and seals it. A failure to seal is only logged.
     *
     * @throws RunException if the file cannot be written
     */
    public void write(Path file, String text) {
        RunDirectory.write(file, text);
        try {
            List<String> seals = new ArrayList<>(List.of(ofPath(file, text), ofWorkingDirectory(text)));
            saved(file).stream().limit(MAX_SEALS - seals.size()).forEach(seals::add);
            AtomicFile.write(file.resolveSibling(FILE), String.join("\n", seals) + "\n");
        } catch (IOException | ClusterException e) {
            LoggerFactory.getLogger(Seal.class).warn("{} could not be sealed", file, e);
        }
    }

    /**
     * Writes the schedule of a run. A worker may be on another machine and has no key, so its harness seals the file.
     */
    public static void writeSchedule(RunDirectory run, ClusterRuntime runtime, String text) {
        if (runtime.runsInWorker()) {
            RunDirectory.write(run.schedule(), text);
        } else {
            ofThisUser().write(run.schedule(), text);
        }
    }

    /**
     * Returns whether {@link #write} wrote this text. The caller passes the text that it is going to run.
     *
     * @param onlyInPlace whether the file must still have its original path
     */
    public boolean isOwn(Path file, String text, boolean onlyInPlace) {
        try {
            List<String> saved = saved(file);
            return !saved.isEmpty()
                    && (saved.contains(ofPath(file, text))
                            || (!onlyInPlace && saved.contains(ofWorkingDirectory(text))));
        } catch (IOException | ClusterException e) {
            return false;
        }
    }

    /** Records that the user has accepted a file with this content. A failure is only logged. */
    void rememberConsent(Path file, String content) {
        try {
            Path consent = consent(file, content);
            Files.createDirectories(consent.resolveSibling(""));
            Files.writeString(consent, "");
        } catch (IOException | ClusterException e) {
            LoggerFactory.getLogger(Seal.class).debug("the consent to {} could not be saved", file, e);
        }
    }

    boolean hasConsent(Path file, String content) {
        try {
            return Files.exists(consent(file, content));
        } catch (IOException | ClusterException e) {
            return false;
        }
    }

    /** Does not resolve a link to the file, because an application finds its programs next to the link. */
    private static Path location(Path file) throws IOException {
        return file.toAbsolutePath().resolveSibling("").toRealPath().resolve(file.getFileName());
    }

    private Path consent(Path file, String content) throws IOException {
        String name = hmac("consent " + location(file) + "\0" + workingDirectory + "\0" + content);
        return keyDirectory.get().resolve(CONSENTS).resolve(name);
    }

    /**
     * A keyed hash of a secret. Without the key, it does not confirm a guess at the secret.
     *
     * @param keyId the same for all digests of one user on one machine
     */
    public record SecretDigest(String keyId, String value) {
        /** Returns whether the secrets are known to differ. Digests with different keys cannot be compared. */
        public boolean differsFrom(SecretDigest other) {
            return keyId.equals(other.keyId) && !value.equals(other.value);
        }
    }

    /** Returns the digest of a text that contains a secret, or empty if the key cannot be used. */
    public Optional<SecretDigest> digest(String text) {
        try {
            return Optional.of(new SecretDigest(hmac("key id"), hmac("secret\0" + text)));
        } catch (IOException | ClusterException e) {
            LoggerFactory.getLogger(Seal.class).warn("a changed secret will not be noticed", e);
            return Optional.empty();
        }
    }

    private static List<String> saved(Path file) throws IOException {
        Path seal = file.resolveSibling(FILE);
        if (!Files.isRegularFile(seal, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(seal)) {
            return new String(in.readNBytes(MAX_SEAL_FILE_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    private String ofPath(Path file, String text) throws IOException {
        return hmac("file " + location(file) + "\0" + text);
    }

    private String ofWorkingDirectory(String text) throws IOException {
        return hmac("working directory " + workingDirectory + "\0" + text);
    }

    private String hmac(String message) throws IOException {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key(), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(message.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    private byte[] key() throws IOException {
        Path file = keyDirectory.get().resolve(KEY);
        if (Files.isRegularFile(file) && Files.size(file) != KEY_BYTES) {
            Files.deleteIfExists(file); // a power failure can leave it empty
        }
        if (!Files.exists(file)) {
            createKey(file);
        }
        byte[] key = Files.readAllBytes(file);
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        if (key.length != KEY_BYTES || !mode.endsWith("------")) {
            throw new IOException(file + " is damaged or not private; delete it");
        }
        return key;
    }

    /** Links a complete file to the key's name. Unlike a rename, this fails if another process was faster. */
    private static void createKey(Path file) throws IOException {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        Path draft = Files.createTempFile(file.resolveSibling(""), KEY, ".unfinished");
        try {
            Files.createLink(file, Files.write(draft, key));
        } catch (FileAlreadyExistsException e) {
            LoggerFactory.getLogger(Seal.class).debug("another process created {}", file, e);
        } finally {
            Files.delete(draft);
        }
    }
}
