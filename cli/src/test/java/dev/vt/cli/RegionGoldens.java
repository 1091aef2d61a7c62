package dev.vt.cli;

/** Golden cases for regions. */
final class RegionGoldens extends GoldenCases {
    @Override
    void define() {
        both("regions-status", "regions status", api -> api.on("GET /v1/regions", """
                {"items":[{"name":"fra","state":"healthy","is_default":true,"nodes":2,"nodes_online":2,"edges":1,"edges_connected":1,
                "servers":2,"voters":2,"has_leader":true,"instances":3,"displaced":0,"addresses":["192.0.2.1","2001:db8::1"],
                "round_trips":[{"region":"iad","millis":81}]},
                {"name":"sin","state":"unreachable","is_default":false,"nodes":1,"nodes_online":0,"edges":1,"edges_connected":0,
                "servers":1,"voters":1,"has_leader":false,"instances":1,"displaced":1,"addresses":["192.0.2.3"],"round_trips":[]}],
                "displaced":[{"env_id":"env_1","env":"shop/prod","process_type":"web","from":"sin","to":"fra","count":1,"ready":1}],
                "unassigned":["spare-1"]}"""));
        text("regions-status-none", "regions status", api -> api.on("GET /v1/regions", """
                {"items":[],"displaced":[],"unassigned":[]}"""));
        both("regions-impact", "regions impact fra", api -> api.on("GET /v1/regions/fra/impact", """
                {"region":"fra","control_plane":{"voters":3,"voters_lost":1,"survives":true},"processes":[
                {"env_id":"env_1","env":"shop/prod","process_type":"web","instances":2,"elsewhere":1,"outcome":"fails_over","fallback":"iad"},
                {"env_id":"env_1","env":"shop/prod","process_type":"worker","instances":1,"elsewhere":0,"outcome":"stops"}],
                "volumes":[{"id":"vol_1","name":"uploads"}],"databases":[{"id":"pg_1","name":"main","outcome":"stops"}],
                "vms":[{"id":"vm_1","name":"build"}],"edges":[{"id":"edge_1","name":"fra-1"}],"edges_left":2}"""));
        both(
                "regions-assign",
                "regions assign fra fra-1 fra-2",
                api -> changed(api, "POST /v1/regions/assign", "regions.assign", "null"));
    }
}
