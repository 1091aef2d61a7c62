package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the generated files. e2e/images.sh checks that Debian's cloud-init accepts them. */
class CloudInitTest {
    @Test
    void aVmIsToldItsNameAndItsNetworks() throws Exception {
        ObjectNode vm = (ObjectNode) Json.toTree(Objects.requireNonNull(Workloads.of("vm_1")
                .firmware("uefi", "ssh-ed25519 AAAA me")
                .vm("own", 1)
                .spec()));
        vm.set("network", Json.parse("""
                {"address": "fd00::101:0:0:7", "gateway": "fe80::1", "mtu": 1420, "dns": ["fd00::1:0:0:53"], "search": ["vm.vt.internal"], "ports": [],
                  "joined": [{"network_id": "net_1", "mac": "02:00:00:00:00:02", "mtu": 9000, "ipv6": "fd01::2/64", "ipv4": "10.9.0.2/24"}]}
                """));
        WorkloadSpec spec = Json.MAPPER.treeToValue(vm, WorkloadSpec.class);
        Map<String, byte[]> files = CloudInit.files(
                spec,
                List.of(
                        new VmSpec.Nic("tap0", "02:00:00:00:00:01", 1420),
                        new VmSpec.Nic("tap1", "02:00:00:00:00:02", 9000)),
                new byte[0]);
        assertThat(text(files, "meta-data")).isEqualTo("""
                {"instance-id":"vm_1","local-hostname":"own","public-keys":["ssh-ed25519 AAAA me"]}""");
        assertThat(text(files, "network-config")).isEqualTo(Json.parse("""
                {"version": 1, "config": [
                  {"type": "physical", "name": "eth0", "mac_address": "02:00:00:00:00:01", "mtu": 1420, "accept-ra": false, "subnets": [
                    {"type": "static", "address": "fd00::101:0:0:7/128", "gateway": "fe80::1",
                      "dns_nameservers": ["fd00::1:0:0:54", "100.64.15.254"], "dns_search": ["vm.vt.internal"]},
                    {"type": "static", "address": "100.64.16.7/10", "gateway": "100.64.15.254"}]},
                  {"type": "physical", "name": "eth1", "mac_address": "02:00:00:00:00:02", "mtu": 9000, "accept-ra": false, "subnets": [
                    {"type": "static", "address": "fd01::2/64"},
                    {"type": "static", "address": "10.9.0.2/24"}]}]}
                """).toString());
        assertThat(text(files, "user-data")).isEmpty();
        assertThat(text(files, "vendor-data")).startsWith("#cloud-config\n");
    }

    @Test
    void aBridgedInterfaceUsesDhcpAndItsRouterIsPreferred() throws Exception {
        ObjectNode vm = (ObjectNode) Json.toTree(Objects.requireNonNull(
                Workloads.of("vm_1").firmware("uefi").vm("own", 1).spec()));
        vm.set("network", Json.parse("""
                {"address": "fd00::101:0:0:7", "gateway": "fe80::1", "mtu": 1420, "dns": [], "search": [], "ports": [],
                  "joined": [{"network_id": "net_1", "mac": "02:00:00:00:00:02", "mtu": 1500, "ipv6": "fe80::ff:fe00:2/64",
                    "lan": {"bridge": "br0", "vlan": 0}}]}
                """));
        Map<String, byte[]> files = CloudInit.files(
                Json.MAPPER.treeToValue(vm, WorkloadSpec.class),
                List.of(
                        new VmSpec.Nic("tap0", "02:00:00:00:00:01", 1420),
                        new VmSpec.Nic("tap1", "02:00:00:00:00:02", 1500)),
                new byte[0]);
        assertThat(Json.parse(text(files, "network-config"))).isEqualTo(Json.parse("""
                {"version": 1, "config": [
                  {"type": "physical", "name": "eth0", "mac_address": "02:00:00:00:00:01", "mtu": 1420, "accept-ra": false, "subnets": [
                    {"type": "static", "address": "fd00::101:0:0:7/128", "dns_nameservers": [], "dns_search": [], "routes": [
                      {"network": "fd00::/64", "gateway": "fe80::1", "metric": 4096},
                      {"network": "::/0", "gateway": "fe80::1", "metric": 4096}]},
                    {"type": "static", "address": "100.64.16.7/10", "routes": [
                      {"network": "0.0.0.0/0", "gateway": "100.64.15.254", "metric": 4096}]}]},
                  {"type": "physical", "name": "eth1", "mac_address": "02:00:00:00:00:02", "mtu": 1500, "accept-ra": true, "subnets": [
                    {"type": "dhcp4"}]}]}
                """));
    }

    @Test
    void eachRevisionOfUserDataIsANewInstance() throws Exception {
        ObjectNode vm = (ObjectNode) Json.toTree(Objects.requireNonNull(
                Workloads.of("vm_1").firmware("uefi").vm("own", 1).spec()));
        vm.withObject("/boot/guest").put("user_data_id", "udata_1").put("user_data_revision", 2);
        Map<String, byte[]> files = CloudInit.files(
                Json.MAPPER.treeToValue(vm, WorkloadSpec.class),
                List.of(),
                "#!/bin/sh\n".getBytes(StandardCharsets.UTF_8));
        assertThat(Json.parse(text(files, "meta-data")).path("instance-id").asText())
                .isEqualTo("vm_1-2");
        assertThat(text(files, "user-data")).isEqualTo("#!/bin/sh\n");
    }

    private static String text(Map<String, byte[]> files, String name) {
        return new String(Objects.requireNonNull(files.get(name)), StandardCharsets.UTF_8);
    }
}
