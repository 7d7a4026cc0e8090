package io.sunder.extension.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendPaceTest {
    @ParameterizedTest
    @CsvSource({"20, 55 55 55, false", "20, 56 56 5, true", "20, 9000 5 5, false", "0, 9000 9000, false"})
    void aRateIsMissedIfMostInputsAreTooSlowForIt(int rate, String latenciesMs, boolean missed) {
        SendPace pace = new SendPace(rate);
        Stream.of(latenciesMs.split(" ")).forEach(ms -> pace.add(Duration.ofMillis(Long.parseLong(ms))));

        assertEquals(missed, pace.shortfall().isPresent());
    }
}
