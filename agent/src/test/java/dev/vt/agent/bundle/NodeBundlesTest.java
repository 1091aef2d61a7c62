package dev.vt.agent.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.kernel.Json;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmSpec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeBundlesTest {
    @TempDir
    Path directory;

    private Instant now = Instant.EPOCH;
    private KeyPair trusted;
    private Path own;
    private NodeBundles bundles;

    @BeforeEach
    void trust() throws Exception {
        trusted = newKey();
        Path keys = Files.createDirectory(directory.resolve("keys"));
        Files.writeString(keys.resolve("broken.pub"), "no key");
        Files.writeString(
                keys.resolve("ours.pub"),
                "-----BEGIN PUBLIC KEY-----\n"
                        + Base64.getEncoder().encodeToString(trusted.getPublic().getEncoded())
                        + "\n-----END PUBLIC KEY-----\n");
        own = Files.createDirectories(directory.resolve("bundles/vtk-1"));
        bundles = new NodeBundles(own, keys, () -> now);
    }

    private static KeyPair newKey() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    }

    private Path signed(String name, KeyPair key, int protocol) throws Exception {
        Path bundle = Files.createDirectories(own.resolveSibling(name));
        Files.writeString(bundle.resolve("vmlinux"), "kernel");
        ObjectNode description = Json.object().put("name", String.valueOf(bundle.getFileName()));
        description.putObject("init_protocol").put("min", protocol).put("max", protocol);
        description.withObject("/files/vmlinux").put("size_bytes", 6).put("sha256", "0".repeat(64));
        Files.write(bundle.resolve("bundle.json"), Json.bytes(description));
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(key.getPrivate());
        signer.update(Json.bytes(description));
        Files.write(bundle.resolve("bundle.sig"), signer.sign());
        return bundle;
    }

    private void assertNotBooted(String name, String why) {
        bundles.desire(Optional.of(name));
        assertThat(bundles.bundle(Optional.empty())).isEqualTo(own);
        assertThat(bundles.bundle(Optional.of(name))).isEqualTo(own);
        assertThat(bundles.problem()).contains(name + ": " + why + "; guests boot vtk-1");
    }

    @Test
    void aSignedBundleBootsUntilItsKeyIsRemoved() throws Exception {
        Path bundle = signed("vtk-2", trusted, 1);
        assertThat(bundles.bundle(Optional.empty())).isEqualTo(own);
        assertThat(bundles.observed().at("/bundles/vtk-2").asText()).isEqualTo("ready");
        bundles.desire(Optional.of("vtk-2"));
        assertThat(bundles.bundle(Optional.empty())).isEqualTo(bundle);
        assertThat(bundles.problem()).isEmpty();
        Files.delete(directory.resolve("keys/ours.pub"));
        assertNotBooted("vtk-2", "signature_rejected");
    }

    @Test
    void forgedModifiedOrRenamedBundlesAreNotBooted() throws Exception {
        signed("vtk-foreign", newKey(), 1);
        assertNotBooted("vtk-foreign", "signature_rejected");
        Path changed = signed("vtk-changed", trusted, 1).resolve("bundle.json");
        Files.writeString(changed, Files.readString(changed).replace("000", "111"));
        assertNotBooted("vtk-changed", "signature_rejected");
        Files.move(signed("vtk-old", trusted, 1), own.resolveSibling("vtk-new"));
        assertNotBooted("vtk-new", "signature_rejected");
        Path signature = Files.writeString(signed("vtk-bare", trusted, 1).resolve("bundle.sig"), "");
        assertNotBooted("vtk-bare", "signature_rejected");
        Files.delete(signature);
        assertNotBooted("vtk-bare", "unsigned");
        signed("../vtk-outside", trusted, 1);
        assertNotBooted("../vtk-outside", "missing");
    }

    @Test
    void aFileThatIsNotTheSignedOneIsFoundByItsHash() throws Exception {
        Path bundle = signed("vtk-2", trusted, 1);
        assertThatThrownBy(() -> KernelBundle.open(bundle)).hasMessageContaining("vmlinux does not match its hash");
    }

    @Test
    void missingIncompleteOrIncompatibleBundlesAreNotBooted() throws Exception {
        assertNotBooted("vtk-2", "missing");
        Files.writeString(signed("vtk-2", trusted, 1).resolve("vmlinux"), "ker");
        assertNotBooted("vtk-2", "incomplete");
        signed("vtk-3", trusted, 2);
        assertNotBooted("vtk-3", "init_protocol");
    }

    @Test
    void bootsOfTheDefaultCountForTenMinutes() {
        Path bundle = own.resolveSibling("vtk-2");
        bundles.desire(Optional.of("vtk-2"));
        bundles.booted(own, true);
        bundles.booted(bundle, true);
        now = now.plusSeconds(301);
        bundles.booted(bundle, false);
        bundles.desire(Optional.of("vtk-2"));
        assertThat(failures()).isEqualTo("1 of 2");
        now = now.plusSeconds(301);
        assertThat(failures()).isEqualTo("0 of 1");
        bundles.desire(Optional.of("vtk-3"));
        assertThat(failures()).isEqualTo("0 of 0");
    }

    private String failures() {
        return bundles.observed().path("failed_boots") + " of "
                + bundles.observed().path("boots");
    }

    /** After a host reboot, instances boot before any server responds. */
    @Test
    void theDefaultHoldsAfterARebootOfTheHost() throws Exception {
        String id = "inst_00000000000000000000000001";
        signed("vtk-2", trusted, 1);
        try (FakeServer server = new FakeServer();
                SimNode node = new SimNode(directory, server, Timeline.system())) {
            Files.move(
                    directory.resolve("keys"),
                    Files.createDirectories(node.dataDir).resolve("kernel-keys"));
            node.bundle = own;
            List<Path> booted = new CopyOnWriteArrayList<>();
            node.driver = driver -> (VmDriver) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {VmDriver.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("create")) {
                            booted.add(((VmSpec) arguments[0]).kernel());
                        }
                        try {
                            return method.invoke(driver, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
            node.start();
            ObjectNode plan = (ObjectNode) Json.parse(Json.bytes(
                    Workloads.plan(1, Workloads.of(id).tcpHealth(8080).running(1))));
            server.sendPlan(Json.bytes(plan.put("kernel_bundle", "vtk-2")));
            server.awaitStatus(id, "ready");
            node.killAgent();
            server.stop();
            node.host.reboot();
            node.start();
            Await.until("boots again", () -> booted.size() == 2);
            assertThat(booted).containsOnly(own.resolveSibling("vtk-2"));
        }
    }
}
