package io.sunder.harness.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.sunder.harness.target.ClusterException;
import org.junit.jupiter.api.Test;

class NodeContainerTest {
    private int attempts;

    /** Returns a request that fails the given number of times with the given cause. */
    private Runnable failing(int times, Exception cause) {
        return () -> {
            attempts++;
            if (attempts <= times) {
                throw new ClusterException("Docker cannot pause broker-1", cause);
            }
        };
    }

    @Test
    void aFailedPauseIsRetried() {
        NodeContainer.retryPause(failing(2, new InternalServerErrorException("unable to freeze")));
        assertEquals(3, attempts);
    }

    @Test
    void retriesAreLimited() {
        Runnable never = failing(99, new InternalServerErrorException("unable to freeze"));
        assertThrows(ClusterException.class, () -> NodeContainer.retryPause(never));
        assertEquals(4, attempts);
    }

    @Test
    void aPermanentErrorIsNotRetried() {
        Runnable gone = failing(99, new NotFoundException("no such container"));
        assertThrows(ClusterException.class, () -> NodeContainer.retryPause(gone));
        assertEquals(1, attempts);
    }
}
