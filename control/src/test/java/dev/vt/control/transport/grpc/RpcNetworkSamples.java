package dev.vt.control.transport.grpc;

import dev.vt.api.cluster.v1.CreateNetworkRequest;
import dev.vt.api.cluster.v1.DeleteNetworkRequest;
import dev.vt.api.cluster.v1.GetNetworkRequest;
import dev.vt.api.cluster.v1.JoinNetworkRequest;
import dev.vt.api.cluster.v1.LeaveNetworkRequest;
import dev.vt.api.cluster.v1.ListNetworksRequest;
import dev.vt.api.cluster.v1.UpdateNetworkRequest;

/** The samples of {@link RpcSamples} for VM networks. */
final class RpcNetworkSamples {
    private static final String NETWORK = "net_00000000000000000000000001";

    private RpcNetworkSamples() {}

    static void addTo(RpcSamples samples, String vm) {
        String path = "/v1/networks/" + NETWORK;
        samples.add(
                "NetworkService/List",
                ListNetworksRequest.newBuilder().addName("lan"),
                "GET /v1/networks?name=lan",
                null);
        samples.add("NetworkService/Get", GetNetworkRequest.newBuilder().setNetworkId(NETWORK), "GET " + path, null);
        samples.add(
                "NetworkService/Create",
                CreateNetworkRequest.newBuilder()
                        .setName("lan")
                        .setCidr6("fd55::/64")
                        .setCidr4("10.9.0.0/24")
                        .setSpan("node")
                        .setMtu(9000),
                "POST /v1/networks",
                "{\"name\":\"lan\",\"cidr6\":\"fd55::/64\",\"cidr4\":\"10.9.0.0/24\",\"mtu\":9000,\"span\":\"node\"}");
        samples.add(
                "NetworkService/Update",
                UpdateNetworkRequest.newBuilder().setNetworkId(NETWORK).setName("wan"),
                "PATCH " + path,
                "{\"name\":\"wan\"}");
        samples.add(
                "NetworkService/Delete",
                DeleteNetworkRequest.newBuilder().setNetworkId(NETWORK),
                "DELETE " + path,
                null);
        samples.add(
                "NetworkService/Join",
                JoinNetworkRequest.newBuilder()
                        .setNetworkId(NETWORK)
                        .setVmId(vm)
                        .setIpv4("10.9.0.7"),
                "POST " + path + "/vms",
                "{\"vm_id\":\"" + vm + "\",\"ipv4\":\"10.9.0.7\"}");
        samples.add(
                "NetworkService/Leave",
                LeaveNetworkRequest.newBuilder().setNetworkId(NETWORK).setVmId(vm),
                "DELETE " + path + "/vms/" + vm,
                null);
    }
}
