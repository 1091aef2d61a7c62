package dev.vt.cli;

import java.util.function.Consumer;

/** Golden cases for data disks and for changes of pools. */
final class DiskGoldens extends GoldenCases {
    private static final String DISK = "disk_01k9ejze95es8r65rzyjka7960";
    private static final String POOL = "pool_01k9ejze95es8r65rzyjka7961";
    private static final String ATTACHED = """
            {"id":"%s","resource_version":2,"created_at":"2030-01-02T03:04:05Z","updated_at":"2030-01-02T03:04:05Z","name":"data",
             "size_bytes":1073741824,"status":"attached","node_id":"%s","pool":"fast","has_data":true,"vm_id":"%s","vm_name":"db",
             "device":"/dev/vdc"}""".formatted(DISK, Fixtures.NODE, Fixtures.VM);

    private static String pool(String nodeName, String state, String detail) {
        return """
                {"id":"%s","node_id":"%s","node_name":"%s","name":"fast","path":"/mnt/nvme","kind":"dir","method":"reflink","state":"%s",
                 "detail":%s,"default":true,"disabled":false,"capacity_bytes":10737418240,"allocated_bytes":1073741824,
                 "free_bytes":9663676416,"used_bytes":1073741824,"users":{"volumes":0,"disks":1,"vms":0}}""".formatted(POOL, Fixtures.NODE, nodeName, state, detail);
    }

    @Override
    void define() {
        String item = "/v1/disks/" + DISK;
        Consumer<StubApi> one = api -> api.on("GET /v1/disks", Fixtures.page(ATTACHED))
                .on("GET /v1/vms", Fixtures.page(Fixtures.vm("stopped")))
                .on("GET /v1/nodes", Fixtures.page(Fixtures.node("active")));
        both("disks-list", "vms disks list", one);
        text(
                "disks-create",
                "vms disks create data --size 1GiB --node n1 --pool fast",
                one.andThen(api -> api.on("POST /v1/disks", 201, created("disks", ATTACHED, "disk=" + DISK))));
        text(
                "disks-attach",
                "vms disks attach data --vm db",
                one.andThen(api -> changed(api, "POST " + item + "/attach", "disks.attach", ATTACHED, "disk=" + DISK)));
        text(
                "disks-detach",
                "vms disks detach data",
                one.andThen(api -> changed(api, "POST " + item + "/detach", "disks.detach", ATTACHED, "disk=" + DISK)));
        text(
                "disks-grow",
                "vms disks resize data --size 2Gi",
                one.andThen(api -> changed(api, "POST " + item + "/grow", "disks.grow", ATTACHED, "disk=" + DISK)));

        String healthy = pool("n1", "ok", "null");
        Consumer<StubApi> listed = api -> api.on("GET /v1/pools", "{\"items\":[" + healthy + "]}");
        text("pools-list-users", "nodes pools list", listed);
        text(
                "pools-create-refused",
                "nodes pools create fast --node n1 --path /mnt/nvme --wait",
                one.andThen(api -> api.on(
                                "POST /v1/pools", 201, created("pools", pool("n1", "pending", "null"), "pool=" + POOL))
                        .on("GET /v1/pools/" + POOL, pool("n1", "degraded", "\"the directory is not empty\""))));
        text(
                "pools-update",
                "nodes pools update fast --disable",
                listed.andThen(
                        api -> changed(api, "PATCH /v1/pools/" + POOL, "pools.update", healthy, "pool=" + POOL)));
        text(
                "pools-delete",
                "nodes pools delete fast --node n1",
                listed.andThen(
                        api -> changed(api, "DELETE /v1/pools/" + POOL, "pools.delete", "null", "pool=" + POOL)));
        text(
                "pools-delete-ambiguous",
                "nodes pools delete fast",
                api -> api.on("GET /v1/pools", "{\"items\":[" + healthy + "," + pool("n2", "ok", "null") + "]}"));
    }

    private static String created(String kind, String resource, String id) {
        return Fixtures.mutation(kind + ".create", "applied", resource, NONE, id);
    }
}
