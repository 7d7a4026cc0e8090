package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the names and the strings in the classes of a jar, without loading them. */
public final class ClassConstants {

    private static final int MAJOR_VERSION_OFFSET = 6;

    private ClassConstants() {}

    /**
     * Passes the path of each class file and its text constants to an action.
     *
     * @throws ClusterException if the jar cannot be read
     */
    public static void forEach(Path jar, BiConsumer<String, List<String>> action) {
        ClusterException.wrapIo(jar + " cannot be read", () -> {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (entry.getName().endsWith(".class")) {
                        try (InputStream in = zip.getInputStream(entry)) {
                            action.accept(entry.getName(), textConstants(in.readAllBytes()));
                        }
                    }
                }
            }
        });
    }

    private static List<String> textConstants(byte[] classFile) throws IOException {
        try {
            // The parser refuses the classes of a later Java, which a jar may have for other JVMs.
            ByteBuffer.wrap(classFile).putShort(MAJOR_VERSION_OFFSET, (short) ClassFile.latestMajorVersion());
            List<String> texts = new ArrayList<>();
            for (PoolEntry constant : ClassFile.of().parse(classFile).constantPool()) {
                if (constant instanceof Utf8Entry text) {
                    texts.add(text.stringValue());
                }
            }
            return texts;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("a class is damaged", e);
        }
    }
}
