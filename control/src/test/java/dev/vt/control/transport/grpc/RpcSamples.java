package dev.vt.control.transport.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.vt.api.cluster.v1.ActivateNodeRequest;
import dev.vt.api.cluster.v1.AdvanceAuthorityRequest;
import dev.vt.api.cluster.v1.CancelOperationRequest;
import dev.vt.api.cluster.v1.CloneVmRequest;
import dev.vt.api.cluster.v1.ConsoleVmRequest;
import dev.vt.api.cluster.v1.CreateTemplateRequest;
import dev.vt.api.cluster.v1.CreateTokenRequest;
import dev.vt.api.cluster.v1.CreateVmRequest;
import dev.vt.api.cluster.v1.DeleteNodeRequest;
import dev.vt.api.cluster.v1.DeleteTemplateRequest;
import dev.vt.api.cluster.v1.DeleteVmRequest;
import dev.vt.api.cluster.v1.DeleteVmSnapshotRequest;
import dev.vt.api.cluster.v1.DemoteServerRequest;
import dev.vt.api.cluster.v1.DiffConfigRequest;
import dev.vt.api.cluster.v1.DisableNodeRequest;
import dev.vt.api.cluster.v1.DisplayVmRequest;
import dev.vt.api.cluster.v1.DrainNodeRequest;
import dev.vt.api.cluster.v1.ExportAuditRequest;
import dev.vt.api.cluster.v1.FenceNodeRequest;
import dev.vt.api.cluster.v1.GetAuthorityRequest;
import dev.vt.api.cluster.v1.GetBackupRequest;
import dev.vt.api.cluster.v1.GetConfigRequest;
import dev.vt.api.cluster.v1.GetConfigStatusRequest;
import dev.vt.api.cluster.v1.GetConfigVersionRequest;
import dev.vt.api.cluster.v1.GetNodeRequest;
import dev.vt.api.cluster.v1.GetOperationRequest;
import dev.vt.api.cluster.v1.GetServerRequest;
import dev.vt.api.cluster.v1.GetStatusRequest;
import dev.vt.api.cluster.v1.GetTemplateRequest;
import dev.vt.api.cluster.v1.GetTokenRequest;
import dev.vt.api.cluster.v1.GetVmRequest;
import dev.vt.api.cluster.v1.GetVmSnapshotRequest;
import dev.vt.api.cluster.v1.LeaveServerRequest;
import dev.vt.api.cluster.v1.ListAuditRequest;
import dev.vt.api.cluster.v1.ListBackupsRequest;
import dev.vt.api.cluster.v1.ListConfigVersionsRequest;
import dev.vt.api.cluster.v1.ListEventsRequest;
import dev.vt.api.cluster.v1.ListNodesRequest;
import dev.vt.api.cluster.v1.ListOperationsRequest;
import dev.vt.api.cluster.v1.ListServersRequest;
import dev.vt.api.cluster.v1.ListTemplatesRequest;
import dev.vt.api.cluster.v1.ListTokensRequest;
import dev.vt.api.cluster.v1.ListViewsRequest;
import dev.vt.api.cluster.v1.ListVmSnapshotsRequest;
import dev.vt.api.cluster.v1.ListVmsRequest;
import dev.vt.api.cluster.v1.MigrateVmRequest;
import dev.vt.api.cluster.v1.PauseVmRequest;
import dev.vt.api.cluster.v1.PromoteServerRequest;
import dev.vt.api.cluster.v1.RebootVmRequest;
import dev.vt.api.cluster.v1.RebuildViewRequest;
import dev.vt.api.cluster.v1.RemoveServerRequest;
import dev.vt.api.cluster.v1.ResumeVmRequest;
import dev.vt.api.cluster.v1.RevertVmRequest;
import dev.vt.api.cluster.v1.RevokeNodeRequest;
import dev.vt.api.cluster.v1.RevokeTokenRequest;
import dev.vt.api.cluster.v1.RollbackConfigRequest;
import dev.vt.api.cluster.v1.RotateAuthorityRequest;
import dev.vt.api.cluster.v1.RotateNodeKeyRequest;
import dev.vt.api.cluster.v1.RunBackupRequest;
import dev.vt.api.cluster.v1.SetConfigRequest;
import dev.vt.api.cluster.v1.SnapshotServerRequest;
import dev.vt.api.cluster.v1.SnapshotVmRequest;
import dev.vt.api.cluster.v1.StartVmRequest;
import dev.vt.api.cluster.v1.StopVmRequest;
import dev.vt.api.cluster.v1.TransferLeadershipRequest;
import dev.vt.api.cluster.v1.UpdateNodeRequest;
import dev.vt.api.cluster.v1.UpdateServerRequest;
import dev.vt.api.cluster.v1.UpdateTemplateRequest;
import dev.vt.api.cluster.v1.UpdateVmRequest;
import dev.vt.api.cluster.v1.ValidateConfigRequest;
import dev.vt.api.cluster.v1.VerifyBackupRequest;
import dev.vt.api.cluster.v1.VerifyRequest;
import dev.vt.api.cluster.v1.VerifyViewRequest;
import dev.vt.api.cluster.v1.VmBackupSchedule;
import dev.vt.api.cluster.v1.VmHaSettings;
import dev.vt.api.cluster.v1.VmSize;
import dev.vt.api.cluster.v1.WatchRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A sample request for every method, with the equivalent HTTP request. They are ordered so that each mutation has an
 * effect.
 */
final class RpcSamples {
    /**
     * @param http the method and target
     * @param body null if there is none
     * @param ifMatch 0 for none
     */
    record Sample(Message request, String http, @Nullable String body, long ifMatch) {
        String verb() {
            return http.split(" ", 2)[0];
        }

        String target() {
            return http.split(" ", 2)[1];
        }
    }

    private final Map<String, Sample> samples = new LinkedHashMap<>();

    private RpcSamples() {}

    /** Returns the sample for a method name without its package. Fails the test if there is none. */
    Sample get(String method) {
        Sample found = samples.get(method);
        if (found == null) {
            throw new AssertionError("no sample of " + method);
        }
        return found;
    }

    Set<String> names() {
        return samples.keySet();
    }

    void forEach(BiConsumer<String, Sample> each) {
        samples.forEach(each);
    }

    static RpcSamples of(String serverId, String nodeId, String tokenId, String backupId, String vmId) {
        RpcSamples out = new RpcSamples();
        out.cluster(tokenId);
        out.servers(serverId);
        RpcHealthSamples.addTo(out, nodeId);
        RpcPlacementSamples.addTo(out, vmId);
        RpcStorageSamples.addTo(out, nodeId, vmId);
        out.nodes(nodeId);
        out.config();
        out.backups(backupId);
        out.vms(vmId);
        RpcNetworkSamples.addTo(out, vmId);
        out.add(
                "AuditService/List",
                ListAuditRequest.newBuilder()
                        .addAction("nodes.drain")
                        .addAction("nodes.update")
                        .addDecision("allow")
                        .setLimit(3),
                "GET /v1/audit?action=nodes.drain&action=nodes.update&decision=allow&limit=3",
                null);
        out.add(
                "AuditService/Export",
                ExportAuditRequest.newBuilder().setAfterEventId(3),
                "GET /v1/audit/export?after_event_id=3",
                null);
        return out;
    }

    void add(String method, Message.Builder request, String http, @Nullable String body) {
        add(method, request, http, body, 0);
    }

    private void add(String method, Message.Builder request, String http, @Nullable String body, long ifMatch) {
        samples.put(method, new Sample(request.build(), http, body, ifMatch));
    }

    private void cluster(String token) {
        add("ClusterService/GetStatus", GetStatusRequest.newBuilder(), "GET /v1/cluster", null);
        add(
                "ClusterService/CreateToken",
                CreateTokenRequest.newBuilder()
                        .setKind("node")
                        .setExpiresInSeconds(600)
                        .putLabels("rack", "r1"),
                "POST /v1/enrollment-tokens",
                "{\"kind\":\"node\",\"expires_in_seconds\":600,\"labels\":{\"rack\":\"r1\"}}");
        add(
                "ClusterService/GetToken",
                GetTokenRequest.newBuilder().setTokenId(token),
                "GET /v1/enrollment-tokens/" + token,
                null);
        add(
                "ClusterService/RevokeToken",
                RevokeTokenRequest.newBuilder().setTokenId(token),
                "DELETE /v1/enrollment-tokens/" + token,
                null);
        add(
                "ClusterService/ListTokens",
                ListTokensRequest.newBuilder()
                        .addKind("node")
                        .setIncludeDeleted(true)
                        .setOrder("desc"),
                "GET /v1/enrollment-tokens?kind=node&include_deleted=true&order=desc",
                null);
        add(
                "ClusterService/ListEvents",
                ListEventsRequest.newBuilder().setAfterEventId(2).setLimit(5),
                "GET /v1/cluster/events?after_event_id=2&limit=5",
                null);
        add(
                "ClusterService/Watch",
                WatchRequest.newBuilder().setAfterEventId(0),
                "GET /v1/cluster/events/stream?after_event_id=0",
                null);
        add("ClusterService/ListViews", ListViewsRequest.newBuilder(), "GET /v1/cluster/views", null);
        add(
                "ClusterService/RebuildView",
                RebuildViewRequest.newBuilder().setName("audit"),
                "POST /v1/cluster/views/audit/rebuild",
                null);
        add(
                "ClusterService/VerifyView",
                VerifyViewRequest.newBuilder().setName("nodes"),
                "POST /v1/cluster/views/nodes/verify",
                null);
        add("ClusterService/Verify", VerifyRequest.newBuilder(), "POST /v1/cluster/verify", null);
        add("ClusterService/GetAuthority", GetAuthorityRequest.newBuilder(), "GET /v1/cluster/authority", null);
        add(
                "ClusterService/RotateAuthority",
                RotateAuthorityRequest.newBuilder(),
                "POST /v1/cluster/authority/rotate",
                null);
        add(
                "ClusterService/AdvanceAuthority",
                AdvanceAuthorityRequest.newBuilder().setForce(true),
                "POST /v1/cluster/authority/advance",
                "{\"force\":true}");
    }

    private void servers(String server) {
        String path = "/v1/servers/" + server;
        add("ServerService/List", ListServersRequest.newBuilder().addName("test"), "GET /v1/servers?name=test", null);
        add("ServerService/Get", GetServerRequest.newBuilder().setServerId(server), "GET " + path, null);
        add(
                "ServerService/Update",
                UpdateServerRequest.newBuilder().setServerId(server).setZone("a"),
                "PATCH " + path,
                "{\"zone\":\"a\"}");
        add(
                "ServerService/Promote",
                PromoteServerRequest.newBuilder().setServerId(server),
                "POST " + path + "/promote",
                null);
        add(
                "ServerService/Demote",
                DemoteServerRequest.newBuilder().setServerId(server),
                "POST " + path + "/demote",
                null);
        add(
                "ServerService/TransferLeadership",
                TransferLeadershipRequest.newBuilder().setServerId(server),
                "POST " + path + "/transfer-leadership",
                null);
        add(
                "ServerService/Leave",
                LeaveServerRequest.newBuilder().setServerId(server),
                "POST " + path + "/leave",
                null);
        add(
                "ServerService/Snapshot",
                SnapshotServerRequest.newBuilder().setServerId(server),
                "POST " + path + "/snapshot",
                null);
        add("ServerService/Remove", RemoveServerRequest.newBuilder().setServerId(server), "DELETE " + path, null);
    }

    private void nodes(String node) {
        String path = "/v1/nodes/" + node;
        add(
                "NodeService/List",
                ListNodesRequest.newBuilder().addStatus("active").addStatus("enrolled"),
                "GET /v1/nodes?status=active&status=enrolled",
                null);
        add("NodeService/Get", GetNodeRequest.newBuilder().setNodeId(node), "GET " + path, null);
        add(
                "NodeService/Update",
                UpdateNodeRequest.newBuilder()
                        .setNodeId(node)
                        .putLabels("zone", "a")
                        .addRemoveLabels("gone"),
                "PATCH " + path,
                "{\"labels\":{\"zone\":\"a\",\"gone\":null}}");
        add(
                "NodeService/Activate",
                ActivateNodeRequest.newBuilder().setNodeId(node).setReason("checked"),
                "POST " + path + "/activate",
                "{\"reason\":\"checked\"}");
        add(
                "NodeService/Drain",
                DrainNodeRequest.newBuilder().setNodeId(node).setForce(true),
                "POST " + path + "/drain",
                "{\"force\":true}");
        add("NodeService/Disable", DisableNodeRequest.newBuilder().setNodeId(node), "POST " + path + "/disable", "{}");
        add("NodeService/Fence", FenceNodeRequest.newBuilder().setNodeId(node), "POST " + path + "/fence", "{}");
        add(
                "NodeService/RotateKey",
                RotateNodeKeyRequest.newBuilder().setNodeId(node),
                "POST " + path + "/rotate-key",
                null);
        add(
                "NodeService/Revoke",
                RevokeNodeRequest.newBuilder().setNodeId(node).setReason("sold"),
                "POST " + path + "/revoke",
                "{\"reason\":\"sold\"}");
        add(
                "NodeService/Delete",
                DeleteNodeRequest.newBuilder().setNodeId(node).setForce(true),
                "DELETE " + path + "?force=true",
                null);
    }

    private void backups(String backup) {
        String path = "/v1/cluster/backups/" + backup;
        add(
                "BackupService/Run",
                RunBackupRequest.newBuilder().setNote("before the upgrade"),
                "POST /v1/cluster/backups",
                "{\"note\":\"before the upgrade\"}");
        add(
                "BackupService/List",
                ListBackupsRequest.newBuilder().addStatus("requested").setLimit(2),
                "GET /v1/cluster/backups?status=requested&limit=2",
                null);
        add("BackupService/Get", GetBackupRequest.newBuilder().setBackupId(backup), "GET " + path, null);
        add(
                "BackupService/Verify",
                VerifyBackupRequest.newBuilder().setBackupId(backup),
                "POST " + path + "/verify",
                null);
    }

    private void vms(String vm) {
        String path = "/v1/vms/" + vm;
        add(
                "VmService/Create",
                CreateVmRequest.newBuilder()
                        .setName("cache")
                        .setImage("registry.test/db:17")
                        .addCommand("redis-server")
                        .setResources(VmSize.newBuilder().setMemoryBytes(256 << 20))
                        .putLabels("team", "shop"),
                "POST /v1/vms",
                "{\"name\":\"cache\",\"image\":\"registry.test/db:17\",\"command\":[\"redis-server\"],"
                        + "\"resources\":{\"memory_bytes\":268435456},\"labels\":{\"team\":\"shop\"}}");
        add("VmService/List", ListVmsRequest.newBuilder().addName("cache"), "GET /v1/vms?name=cache", null);
        add("VmService/Get", GetVmRequest.newBuilder().setVmId(vm), "GET " + path, null);
        add(
                "VmService/Update",
                UpdateVmRequest.newBuilder()
                        .setVmId(vm)
                        .setProtected(false)
                        .setPolicy("apart")
                        .setPreemptible(true)
                        .setBackup(VmBackupSchedule.newBuilder().setEverySeconds(0))
                        .setHa(VmHaSettings.newBuilder().setMode("off"))
                        .putLabels("zone", "a")
                        .addRemoveLabels("gone"),
                "PATCH " + path,
                "{\"protected\":false,\"policy\":\"apart\",\"preemptible\":true,\"backup\":{\"every_seconds\":0},"
                        + "\"ha\":{\"mode\":\"off\"},\"labels\":{\"zone\":\"a\",\"gone\":null}}");
        add("VmService/Start", StartVmRequest.newBuilder().setVmId(vm), "POST " + path + "/start", null);
        add("VmService/Reboot", RebootVmRequest.newBuilder().setVmId(vm), "POST " + path + "/reboot", null);
        add("VmService/Pause", PauseVmRequest.newBuilder().setVmId(vm), "POST " + path + "/pause", null);
        add("VmService/Resume", ResumeVmRequest.newBuilder().setVmId(vm), "POST " + path + "/resume", null);
        add(
                "VmService/Console",
                ConsoleVmRequest.newBuilder().setVmId(vm).addCommand("uptime"),
                "POST " + path + "/console",
                "{\"command\":[\"uptime\"]}");
        add("VmService/Display", DisplayVmRequest.newBuilder().setVmId(vm), "POST " + path + "/display", "{}");
        add(
                "VmService/Stop",
                StopVmRequest.newBuilder().setVmId(vm).setGraceSeconds(5),
                "POST " + path + "/stop",
                "{\"grace_seconds\":5}");
        disks(vm, path);
        add(
                "VmService/Delete",
                DeleteVmRequest.newBuilder().setVmId(vm).setForce(true),
                "DELETE " + path + "?force=true",
                null);
    }

    /** The VM was never started and has no disk, so these samples check that refusals are equal. */
    private void disks(String vm, String path) {
        String snapshot = "snap_00000000000000000000000001";
        String template = "tpl_00000000000000000000000001";
        String operation = "op_00000000000000000000000001";
        add(
                "VmService/Snapshot",
                SnapshotVmRequest.newBuilder().setVmId(vm).setNote("before 18"),
                "POST " + path + "/snapshots",
                "{\"note\":\"before 18\"}");
        add(
                "VmService/ListSnapshots",
                ListVmSnapshotsRequest.newBuilder().setVmId(vm).setLimit(3),
                "GET " + path + "/snapshots?limit=3",
                null);
        add(
                "VmService/GetSnapshot",
                GetVmSnapshotRequest.newBuilder().setVmId(vm).setSnapshotId(snapshot),
                "GET " + path + "/snapshots/" + snapshot,
                null);
        add(
                "VmService/DeleteSnapshot",
                DeleteVmSnapshotRequest.newBuilder().setVmId(vm).setSnapshotId(snapshot),
                "DELETE " + path + "/snapshots/" + snapshot,
                null);
        add(
                "VmService/Revert",
                RevertVmRequest.newBuilder().setVmId(vm).setSnapshotId(snapshot),
                "POST " + path + "/revert",
                "{\"snapshot_id\":\"" + snapshot + "\"}");
        add(
                "VmService/Clone",
                CloneVmRequest.newBuilder().setVmId(vm).setName("db2").setStart(true),
                "POST " + path + "/clone",
                "{\"name\":\"db2\",\"start\":true}");
        add(
                "VmService/Migrate",
                MigrateVmRequest.newBuilder().setVmId(vm).setNodeId("node_00000000000000000000000001"),
                "POST " + path + "/migrate",
                "{\"node_id\":\"node_00000000000000000000000001\"}");
        add("TemplateService/List", ListTemplatesRequest.newBuilder().addName("db"), "GET /v1/templates?name=db", null);
        add(
                "TemplateService/Create",
                CreateTemplateRequest.newBuilder().setName("golden").setVmId(vm),
                "POST /v1/templates",
                "{\"name\":\"golden\",\"vm_id\":\"" + vm + "\"}");
        add(
                "TemplateService/Get",
                GetTemplateRequest.newBuilder().setTemplateId(template),
                "GET /v1/templates/" + template,
                null);
        add(
                "TemplateService/Update",
                UpdateTemplateRequest.newBuilder().setTemplateId(template).setProtected(true),
                "PATCH /v1/templates/" + template,
                "{\"protected\":true}");
        add(
                "TemplateService/Delete",
                DeleteTemplateRequest.newBuilder().setTemplateId(template),
                "DELETE /v1/templates/" + template,
                null);
        add(
                "OperationService/List",
                ListOperationsRequest.newBuilder().addVmId(vm).addStatus("running"),
                "GET /v1/operations?vm_id=" + vm + "&status=running",
                null);
        add(
                "OperationService/Get",
                GetOperationRequest.newBuilder().setOperationId(operation),
                "GET /v1/operations/" + operation,
                null);
        add(
                "OperationService/Cancel",
                CancelOperationRequest.newBuilder().setOperationId(operation),
                "POST /v1/operations/" + operation + "/cancel",
                null);
    }

    private void config() {
        String document = "{\"limits\":{\"reads_per_minute\":2000}}";
        add("ConfigService/Get", GetConfigRequest.newBuilder(), "GET /v1/cluster/config", null);
        add(
                "ConfigService/Validate",
                ValidateConfigRequest.newBuilder()
                        .setDocumentJson(ByteString.copyFromUtf8("{\"limits\":{\"reads_per_minut\":1}}")),
                "POST /v1/cluster/config/validate",
                "{\"document\":{\"limits\":{\"reads_per_minut\":1}}}");
        add(
                "ConfigService/Set",
                SetConfigRequest.newBuilder()
                        .setDocumentJson(ByteString.copyFromUtf8(document))
                        .addSetKeys("limits.reads_per_minute")
                        .setComment("more"),
                "PUT /v1/cluster/config",
                "{\"document\":" + document + ",\"set_keys\":[\"limits.reads_per_minute\"],\"comment\":\"more\"}",
                1);
        add(
                "ConfigService/Rollback",
                RollbackConfigRequest.newBuilder().setToRevision(0),
                "POST /v1/cluster/config/rollback",
                "{\"to_revision\":0}",
                2);
        add(
                "ConfigService/ListVersions",
                ListConfigVersionsRequest.newBuilder().setLimit(2),
                "GET /v1/cluster/config/versions?limit=2",
                null);
        add(
                "ConfigService/GetVersion",
                GetConfigVersionRequest.newBuilder().setRevision(1),
                "GET /v1/cluster/config/versions/1",
                null);
        add(
                "ConfigService/Diff",
                DiffConfigRequest.newBuilder().setFrom(0).setTo(2),
                "GET /v1/cluster/config/diff?from=0&to=2",
                null);
        add("ConfigService/GetStatus", GetConfigStatusRequest.newBuilder(), "GET /v1/cluster/config/status", null);
    }
}
