package example;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.random.FaultDraw;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisProvider;
import java.time.Duration;
import java.util.List;

/** Adds the fault {@code stutter}, and a kind of random faults with the same name. */
public final class StutterExtension implements FaultProvider, NemesisProvider {
    @Override
    public String name() {
        return "stutter";
    }

    @Override
    public List<FaultKind> faults() {
        return List.of(StutterFault.KIND);
    }

    @Override
    public List<NemesisKind> nemeses() {
        return List.of(NemesisKind.of(
                "stutter",
                "pauses and resumes a broker several times a second",
                List.of(StutterExtension::anyStutter),
                NemesisKind.Trait.DISABLES_BROKERS));
    }

    /** All choices come from the draw, so that a seed always gives the same fault. */
    private static Fault anyStutter(FaultDraw draw) {
        return new StutterFault(draw.broker, Duration.ofMillis(draw.oneOf(50, 150, 300)), Duration.ofMillis(50));
    }
}
