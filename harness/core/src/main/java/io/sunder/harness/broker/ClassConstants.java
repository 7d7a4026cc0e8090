package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the names and the strings in the classes of a jar, without loading them. */
public final class ClassConstants {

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
                        try (DataInputStream in =
                                new DataInputStream(new BufferedInputStream(zip.getInputStream(entry)))) {
                            action.accept(entry.getName(), textConstants(in));
                        }
                    }
                }
            }
        });
    }

    /** Returns the text entries of a class file's constant pool (The Java Virtual Machine Specification, 4.4). */
    private static List<String> textConstants(DataInputStream in) throws IOException {
        in.skipNBytes(Integer.BYTES + 2 * Short.BYTES); // magic number and version
        List<String> texts = new ArrayList<>();
        int remaining = in.readUnsignedShort() - 1;
        while (remaining > 0) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.add(in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("a class has a constant of the unknown type " + tag);
            }
            remaining -= tag == 5 || tag == 6 ? 2 : 1; // a long or a double takes two entries
        }
        return texts;
    }
}
