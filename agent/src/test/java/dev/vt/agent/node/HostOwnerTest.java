package dev.vt.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.vt.agent.link.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostOwnerTest {
    @Test
    void onlyAPreviousIdentityIsReleasedAndAFailureIsRepeated(@TempDir Path run) throws Exception {
        NodeIdentity old = new NodeIdentity("node_1", "cls_1", "fd00::1", "");
        NodeIdentity next = new NodeIdentity("node_2", "cls_1", "fd00::2", "");
        List<NodeIdentity> released = new ArrayList<>();
        HostOwner.claim(run, old, released::add);
        HostOwner.claim(run, old, released::add);
        assertThat(released).isEmpty();

        assertThatIOException()
                .isThrownBy(() -> HostOwner.claim(run, next, _ -> {
                    throw new IOException("nft failed");
                }));
        HostOwner.claim(run, next, released::add);
        HostOwner.claim(run, next, released::add);
        assertThat(released).containsExactly(old);
    }
}
