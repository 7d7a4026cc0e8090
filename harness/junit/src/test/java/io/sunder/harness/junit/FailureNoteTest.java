package io.sunder.harness.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class FailureNoteTest {
    private static final Path DIRECTORY = Path.of("/store/a/1");

    @Test
    void anAssertionErrorKeepsItsTypeAndNamesTheDirectory() {
        AssertionError failure = new AssertionError("2 is not 3");

        Throwable noted = FailureNote.on(failure, DIRECTORY);

        assertInstanceOf(AssertionFailedError.class, noted);
        assertEquals("2 is not 3\nrun directory (kept): /store/a/1", noted.getMessage());
        assertSame(failure, noted.getCause());
        assertEquals(failure.getStackTrace()[0], noted.getStackTrace()[0]);
    }

    @Test
    void expectedAndActualValuesAreKept() {
        Throwable noted = FailureNote.on(new AssertionFailedError("not equal", 3, 2), DIRECTORY);

        AssertionFailedError compared = assertInstanceOf(AssertionFailedError.class, noted);
        assertEquals(3, compared.getExpected().getValue());
        assertEquals(2, compared.getActual().getValue());
    }

    @Test
    void anExceptionKeepsItsTypeAndItsStackTraceNamesTheDirectory() {
        Exception failure = new IOException("no such key");

        assertSame(failure, FailureNote.on(failure, DIRECTORY));
        assertEquals("no such key", failure.getMessage());
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertTrue(trace.toString().contains("RunKept: run directory (kept): /store/a/1"), trace::toString);
    }

    @Test
    void abortsAndFailuresThatNameTheDirectoryAreUnchanged() {
        for (Throwable one :
                new Throwable[] {new AssertionError("see /store/a/1"), new TestAbortedException("not here")}) {
            assertSame(one, FailureNote.on(one, DIRECTORY));
            assertEquals(0, one.getSuppressed().length);
        }
    }
}
