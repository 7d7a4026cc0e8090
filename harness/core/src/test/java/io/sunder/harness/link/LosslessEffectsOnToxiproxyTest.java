package io.sunder.harness.link;

import org.junit.jupiter.api.Tag;

/** The peers see the same, and the witnesses say the same, if the real Toxiproxy injects the effects. */
@Tag("ci")
class LosslessEffectsOnToxiproxyTest extends LosslessEffectsTest {
    @Override
    LinkMesh mesh() {
        return EchoLink.meshWithToxiproxy();
    }
}
