paths:
  /v1/nodes:
    get:
      operationId: nodes.list
      summary: List nodes
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Node" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/nodes/{node_id}:
    get:
      operationId: nodes.get
      summary: Get a node
      responses:
        "200":
          description: The node
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Node" }
    patch:
      operationId: nodes.update
      summary: Set the labels or the addresses of a node; null removes a label
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                labels: { type: object, additionalProperties: { type: [string, "null"] } }
                underlay: { type: array, items: { type: string }, description: "Replaces the IP addresses at which other machines reach the node." }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
    delete:
      operationId: nodes.delete
      summary: Delete an empty node; with force, delete an offline node and lose its instances and volumes
      parameters:
        - name: force
          in: query
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/nodes/{node_id}/activate:
    post:
      operationId: nodes.activate
      summary: Activate a node
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
  /v1/nodes/{node_id}/drain:
    post:
      operationId: nodes.drain
      summary: Drain a node
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
  /v1/nodes/{node_id}/disable:
    post:
      operationId: nodes.disable
      summary: Disable a node
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
  /v1/nodes/{node_id}/revoke:
    post:
      operationId: nodes.revoke
      summary: Revoke a node
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
  /v1/nodes/{node_id}/fence:
    post:
      operationId: nodes.fence
      summary: Confirm that an offline node runs nothing
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
  /v1/nodes/{node_id}/rotate-key:
    post:
      operationId: nodes.rotate_key
      summary: Rotate the WireGuard key of a node without interrupting connections
      responses:
        "200": { $ref: "#/components/responses/NodeMutation" }
components:
  responses:
    NodeMutation:
      description: The node and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Node" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Node:
      type: object
      required: [id, created_at, updated_at, resource_version, name, state, health, reason_code, detail, drain_forced, fenced, labels,
        overlay_ipv6, address_block, cert_fingerprint, cert_not_after, wireguard_public_key, overlay_key_generation, underlay, inventory, allocatable, agent_version,
        connected, flapping, clock_skew]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        name: { type: string }
        state: { enum: [enrolled, active, draining, disabled, revoked] }
        health: { enum: [online, suspect, degraded, offline] }
        reason_code: { type: [string, "null"] }
        detail: { type: [string, "null"] }
        labels: { type: object, additionalProperties: { type: string } }
        region: { type: string, description: Absent if the node has no region. }
        drain_forced: { type: boolean, description: "Whether the current drain also stops instances with volumes and VMs that cannot move." }
        fenced: { type: boolean, description: "Whether the node is confirmed to run nothing and has not reported since." }
        overlay_ipv6: { type: string }
        address_block: { type: string, description: "The /80 prefix of the node's instances." }
        cert_fingerprint: { type: string }
        cert_not_after: { type: [string, "null"], format: date-time, description: "When the certificate expires; null until its first renewal." }
        wireguard_public_key: { type: [string, "null"] }
        overlay_key_generation: { type: integer, description: "Increases with each rotation of the WireGuard key." }
        underlay: { type: array, items: { type: string } }
        inventory:
          type: object
          required: [cpu_millis, memory_bytes, disk_bytes, arch, kvm, drivers]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer, description: "Physical memory, minus the memory of standby VMs." }
            disk_bytes: { type: integer }
            arch: { type: string }
            kvm: { type: boolean }
            drivers:
              type: array
              description: The usable hypervisor drivers, in order of preference.
              items:
                type: object
                required: [name, overhead_bytes, max_disks]
                properties:
                  name: { type: string }
                  version: { type: string }
                  isolation: { type: string }
                  accelerator: { type: string }
                  overhead_bytes: { type: integer, description: "Host memory a VM needs beyond its own." }
                  max_disks: { type: integer }
                  capabilities: { type: array, items: { type: string } }
            pools:
              type: array
              description: The storage pools that hold volumes.
              items:
                type: object
                required: [name, kind, method, capacity_bytes]
                properties:
                  name: { type: string }
                  kind: { type: string }
                  method: { type: string }
                  capacity_bytes: { type: integer }
                  degraded: { type: string, description: "Why no new volumes are created in this pool." }
                  pool_id: { type: string, description: "Absent if the agent's configuration defines the pool." }
        allocatable:
          type: object
          required: [cpu_millis, memory_bytes, disk_bytes]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer, description: "Physical memory minus 512 MiB and 5 %." }
            disk_bytes: { type: integer }
        agent_version: { type: string }
        connected: { type: boolean, description: "Whether it is connected to this server." }
        flapping: { type: boolean }
        clock_skew: { type: boolean }
        signals:
          type: object
          description: The signals that decide its health, as this server sees them.
          required: [heartbeat, gossip, probe, conditions]
          properties:
            heartbeat: { type: string, enum: [ok, missing, restarting] }
            gossip: { type: string, enum: [unknown, alive, failed, left] }
            probe: { type: string, enum: [unknown, ok, unanswered, refused, unreachable] }
            conditions:
              type: array
              items:
                type: object
                required: [code, detail, fix]
                properties:
                  code: { type: string, enum: [gossip_blocked, probe_blocked, clock_offset, address_missing] }
                  detail: { type: string }
                  fix: { type: string }
        observed_at: { type: string, format: date-time, description: "When this server last received a message from it." }
        plan_cursor: { type: integer, description: "The cursor of the node's active plan." }
        observed: { type: object, description: "The content of the latest heartbeat." }
