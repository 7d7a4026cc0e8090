package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.scenario.ScenarioFile;
import org.junit.jupiter.api.Test;

/** Tests the faults that combined nodes rule out. */
class FaultsOnCombinedNodesTest {

    @Test
    void faultsThatNeedSeparateControllersAreRejected() {
        require("lose-unflushed: 1");
        assertThatThrownBy(() -> require("wipe: 3")).hasMessageContaining("a voter must keep its metadata log");
        assertThatThrownBy(() -> require("cut: {links: quorum}"))
                .hasMessageContaining("links that start at a controller");
    }

    private static void require(String fault) {
        ValidationTest.require(ScenarioFile.parse(
                "file",
                "name: x\nproperties: {process.roles: 'broker,controller'}\nfaults: [{at: 1s, " + fault + "}]"));
    }
}
