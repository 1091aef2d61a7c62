# Generated from RegionFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/regions:
    get:
      operationId: regions.status
      summary: "Get the state of each region, the round trips and the displaced replicas"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Regions" }
  /v1/regions/{name}/impact:
    get:
      operationId: regions.impact
      summary: List what the loss of a region would stop
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RegionImpact" }
components:
  responses: {  }
  schemas:
    RegionRoundTrip:
      type: object
      properties:
        region: { type: string }
        millis: { type: integer }
      required: [region, millis]
    Region:
      type: object
      properties:
        name: { type: string }
        state: { enum: [healthy, degraded, unreachable, down], description: "Degraded: a machine does not respond. Unreachable: all fell silent together, and may still be serving. Down: no node is online, and none is cut off." }
        is_default: { type: boolean, description: Whether workloads that name no region start here. }
        nodes: { type: integer }
        nodes_online: { type: integer }
        edges: { type: integer }
        edges_connected: { type: integer }
        servers: { type: integer }
        voters: { type: integer }
        has_leader: { type: boolean }
        instances: { type: integer, description: "The instances that should be running on its nodes, including fallback copies." }
        displaced: { type: integer, description: How many of its replicas are assigned to other regions. }
        addresses:
          type: array
          items: { type: string }
          description: "The addresses of its active edges, for DNS records."
        round_trips:
          type: array
          items: { $ref: "#/components/schemas/RegionRoundTrip" }
          description: To each other region that its nodes reach.
      required: [name, state, is_default, nodes, nodes_online, edges, edges_connected, servers, voters, has_leader, instances, displaced, addresses, round_trips]
    DisplacedReplicas:
      type: object
      properties:
        env_id: { type: string }
        env: { type: string, description: As app/environment. }
        process_type: { type: string }
        from: { type: string }
        to: { type: string }
        count: { type: integer }
        ready: { type: integer }
      required: [env_id, env, process_type, from, to, count, ready]
    Regions:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/Region" }
          description: Empty in a cluster without regions.
        displaced:
          type: array
          items: { $ref: "#/components/schemas/DisplacedReplicas" }
        unassigned:
          type: array
          items: { type: string }
          description: "The names of the machines that have no region, if others have one."
      required: [items, displaced, unassigned]
    RegionImpactControlPlane:
      type: object
      properties:
        voters: { type: integer, description: "In direct mode, all servers." }
        voters_lost: { type: integer }
        survives: { type: boolean, description: Whether enough responding voters are left. }
      required: [voters, voters_lost, survives]
    RegionImpactProcess:
      type: object
      properties:
        env_id: { type: string }
        env: { type: string, description: As app/environment. }
        process_type: { type: string }
        instances: { type: integer }
        elsewhere: { type: integer, description: Its instances in other regions that respond. }
        outcome: { enum: [stops, reduced, fails_over] }
        fallback: { type: string, description: The first available fallback region. Its free capacity is not checked. }
      required: [env_id, env, process_type, instances, elsewhere, outcome]
    RegionImpactResource:
      type: object
      properties:
        id: { type: string }
        name: { type: string }
      required: [id, name]
    RegionImpactDatabase:
      type: object
      properties:
        id: { type: string }
        name: { type: string }
        outcome: { enum: [stops, reduced, fails_over] }
      required: [id, name, outcome]
    RegionImpact:
      type: object
      properties:
        region: { type: string }
        control_plane: { $ref: "#/components/schemas/RegionImpactControlPlane" }
        processes:
          type: array
          items: { $ref: "#/components/schemas/RegionImpactProcess" }
        volumes:
          type: array
          items: { $ref: "#/components/schemas/RegionImpactResource" }
          description: "They are unavailable until the region returns, or until they are restored from a backup."
        databases:
          type: array
          items: { $ref: "#/components/schemas/RegionImpactDatabase" }
        vms:
          type: array
          items: { $ref: "#/components/schemas/RegionImpactResource" }
          description: "No VM leaves its region automatically, even if it is highly available."
        edges:
          type: array
          items: { $ref: "#/components/schemas/RegionImpactResource" }
        edges_left: { type: integer, description: The active edges in other regions. }
      required: [region, control_plane, processes, volumes, databases, vms, edges, edges_left]
