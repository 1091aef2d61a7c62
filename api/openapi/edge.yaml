paths:
  /v1/edges:
    get:
      operationId: edges.list
      summary: List edges
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Edge" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/edges/{edge_id}:
    get:
      operationId: edges.get
      summary: Get an edge
      responses:
        "200":
          description: The edge
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Edge" }
  /v1/edges/{edge_id}/activate:
    post:
      operationId: edges.activate
      summary: Activate an edge
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: [boolean, "null"] }
      responses:
        "200": { $ref: "#/components/responses/EdgeMutation" }
  /v1/edges/{edge_id}/drain:
    post:
      operationId: edges.drain
      summary: Drain an edge
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: [boolean, "null"] }
      responses:
        "200": { $ref: "#/components/responses/EdgeMutation" }
  /v1/edges/{edge_id}/disable:
    post:
      operationId: edges.disable
      summary: Disable an edge
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: [boolean, "null"] }
      responses:
        "200": { $ref: "#/components/responses/EdgeMutation" }
  /v1/edges/{edge_id}/revoke:
    post:
      operationId: edges.revoke
      summary: Revoke an edge
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                force: { type: [boolean, "null"] }
      responses:
        "200": { $ref: "#/components/responses/EdgeMutation" }
components:
  responses:
    EdgeMutation:
      description: The edge and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Edge" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Edge:
      type: object
      required: [id, created_at, updated_at, resource_version, name, state, addresses, cert_fingerprint, cert_not_after, rejected_reason, connected]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        name: { type: string }
        state: { enum: [enrolled, active, draining, disabled, revoked] }
        reason_code: { type: [string, "null"], description: "enrolment_stuck: the edge enrolled 10 minutes ago or more and has not connected. It is revoked after an hour." }
        addresses: { type: array, items: { type: string } }
        cert_fingerprint: { type: string }
        cert_not_after: { type: [string, "null"], format: date-time, description: "When the certificate expires; null until its first renewal." }
        region: { type: string, description: Absent if the edge has no region. }
        rejected_reason: { type: [string, "null"], description: "Why the edge rejected its latest routing table; cleared when it accepts one." }
        connected: { type: boolean, description: "Whether it is connected to this server or, in Raft mode, was connected to another one at most 15 seconds ago." }
        observed_at: { type: string, format: date-time, description: "When this server last received a message from it." }
        revision: { type: integer, description: "The revision of the edge's active routing table." }
        observed: { type: object, description: "The content of the latest heartbeat." }
