paths:
  /v1/overlay/matrix:
    get:
      operationId: overlay.matrix
      summary: Get the state of each node's overlay links, from its latest heartbeat
      responses:
        "200":
          description: A row per node
          content:
            application/json:
              schema:
                type: object
                required: [conditions, nodes]
                properties:
                  conditions:
                    type: array
                    description: "`overlay_partition`: two nodes cannot reach each other, directly or through a third. `ipam_low`: more than 80 % of a pool is in use. `mesh_large`: the mesh has more than 50 nodes."
                    items:
                      type: object
                      required: [code, detail]
                      properties:
                        code: { enum: [overlay_partition, ipam_low, mesh_large] }
                        detail: { type: string }
                  nodes: { type: array, items: { $ref: "#/components/schemas/OverlayNode" } }
  /v1/orgs/{org_id}/explain-path:
    get:
      operationId: paths.explain
      summary: Explain which rule allows or denies a TCP connection from or to an instance
      parameters:
        - name: from
          in: query
          required: true
          description: "An instance of the org, or edge."
          schema: { type: string }
        - name: to
          in: query
          required: true
          description: "An instance of the org, or an address."
          schema: { type: string }
        - name: port
          in: query
          required: true
          schema: { type: integer, minimum: 1, maximum: 65535 }
      responses:
        "200":
          description: The rule, according to the plan of the deciding node
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ExplainedPath" }
components:
  schemas:
    OverlayNode:
      type: object
      required: [node_id, name, overlay_ipv6, device, problem, observed_at, peers]
      properties:
        node_id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        overlay_ipv6: { type: string }
        device: { type: [string, "null"], enum: [kernel, userspace, null], description: "The WireGuard implementation; null if the node is not in the mesh or has not reported." }
        problem: { type: [string, "null"], description: "Why the WireGuard device is not in its desired state." }
        observed_at: { type: [string, "null"], format: date-time }
        peers: { type: array, items: { $ref: "#/components/schemas/OverlayPeer" } }
    OverlayPeer:
      type: object
      required: [node_id, name, state]
      properties:
        node_id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        state: { enum: [unknown, up, degraded, down] }
        via: { type: string, description: "The node that relays between the two because they cannot reach each other directly." }
        rtt_micros: { type: integer, description: "The round-trip time of the last answered echo." }
        handshake_age_s: { type: integer }
        endpoint: { type: string, description: "The underlay endpoint in use at the time of the report." }
        received_bytes: { type: integer }
        sent_bytes: { type: integer }
    ExplainedPath:
      type: object
      required: [from, to, port, allowed, rule, meaning, node_id]
      properties:
        from: { type: string }
        to: { type: string }
        port: { type: integer }
        allowed: { type: boolean }
        rule: { type: string, description: "The rule's code. For a rule that drops traffic, it is also the name of the counter on the node." }
        meaning: { type: string }
        node_id: { $ref: "#/components/schemas/Id" }
