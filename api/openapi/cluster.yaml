paths:
  /v1/cluster:
    get:
      operationId: cluster.get
      summary: Get the cluster and the head of its event log
      responses:
        "200":
          description: The cluster
          content:
            application/json:
              schema:
                type: object
                required: [id, name, server_id, mode, head_event_id, ipv6_prefix, feature_level, leader_id, leader_epoch, recovery_epoch, conditions, ca_fingerprint]
                properties:
                  id: { $ref: "#/components/schemas/Id" }
                  name: { type: string }
                  server_id: { $ref: "#/components/schemas/Id", description: The server that responded. }
                  mode: { enum: [direct, raft] }
                  head_event_id: { type: integer }
                  ipv6_prefix: { type: string }
                  feature_level: { type: integer }
                  leader_id: { type: string }
                  leader_epoch: { type: integer }
                  recovery_epoch: { type: integer, description: How many times the log has been restored. }
                  ca_fingerprint: { type: string, description: "The SHA-256 of the CA certificate, for verification by joining machines." }
                  conditions:
                    type: array
                    description: Problems of servers, nodes and VMs that need an operator's attention.
                    items:
                      type: object
                      required: [code, detail, server_id]
                      properties:
                        code: { type: string }
                        detail: { type: string }
                        server_id: { $ref: "#/components/schemas/Id", description: "The affected server, or the server that responded if no server is affected." }
                        resource_id: { type: [string, "null"], description: The affected node or VM. }
  /v1/servers:
    get:
      operationId: servers.list
      summary: List the servers of the control plane
      responses:
        "200":
          description: A page of servers
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Server" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/servers/{server_id}:
    get:
      operationId: servers.get
      summary: Get a server
      responses:
        "200":
          description: The server
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Server" }
    patch:
      operationId: servers.update
      summary: Set a server's zone; voters are spread across zones
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                zone: { type: string, maxLength: 128, description: An empty string clears the zone. }
      responses:
        "200": { $ref: "#/components/responses/ServerMutation" }
    delete:
      operationId: servers.remove
      summary: Remove a server from the cluster; it can rejoin only with an empty data directory
      responses:
        "200":
          description: Removed
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/servers/{server_id}/promote:
    post:
      operationId: servers.promote
      summary: Make a server eligible to vote; it is promoted if there are too few voters
      responses:
        "200": { $ref: "#/components/responses/ServerMutation" }
  /v1/servers/{server_id}/demote:
    post:
      operationId: servers.demote
      summary: Demote a server to an observer, which still replicates the log
      responses:
        "200": { $ref: "#/components/responses/ServerMutation" }
  /v1/servers/{server_id}/transfer-leadership:
    post:
      operationId: servers.transfer_leadership
      summary: Transfer leadership to an up-to-date voter, and wait until it is the leader
      responses:
        "200": { $ref: "#/components/responses/ServerMutation" }
  /v1/servers/{server_id}/leave:
    post:
      operationId: servers.leave
      summary: Make a server leave the cluster; it transfers leadership, stops once removed, and can rejoin only with an empty data directory
      responses:
        "200":
          description: The server is leaving
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/servers/{server_id}/snapshot:
    post:
      operationId: servers.snapshot
      summary: Take a Raft snapshot and truncate the Raft log; send the request to the server that it names
      responses:
        "200":
          description: The snapshot was taken
          content:
            application/json:
              schema:
                type: object
                required: [server_id, raft_index]
                properties:
                  server_id: { $ref: "#/components/schemas/Id" }
                  raft_index: { type: integer, minimum: 0, description: The index of the last entry in the snapshot. }
  /v1/cluster/views:
    get:
      operationId: cluster.views.list
      summary: List the views and the last event applied to each
      responses:
        "200":
          description: The views
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/View" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/cluster/views/{name}/rebuild:
    post:
      operationId: cluster.views.rebuild
      summary: Rebuild a view by replaying the log
      responses:
        "200":
          description: Rebuilt
          content:
            application/json:
              schema: { $ref: "#/components/schemas/View" }
  /v1/cluster/views/{name}/verify:
    post:
      operationId: cluster.views.verify
      summary: Verify one view against a replay of this server's log
      responses:
        "200": { $ref: "#/components/responses/Verification" }
  /v1/cluster/verify:
    post:
      operationId: cluster.verify
      summary: Verify all views against a replay of this server's log, and check the hash chain
      responses:
        "200": { $ref: "#/components/responses/Verification" }
components:
  responses:
    ServerMutation:
      description: The server and the receipt; the Raft group is updated asynchronously, one change at a time
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Server" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
    Verification:
      description: The result of the verification
      content:
        application/json:
          schema:
            type: object
            required: [server_id, clean, head_event_id, chain_hash, digests, differences]
            properties:
              server_id: { $ref: "#/components/schemas/Id", description: The server that responded; the result covers only this server. }
              clean: { type: boolean }
              head_event_id: { type: integer }
              chain_hash: { type: string }
              digests:
                type: object
                description: The digest of each live table, or only of the verified view's tables.
                additionalProperties: { type: string }
              differences: { type: array, items: { type: string } }
  schemas:
    Server:
      type: object
      required: [id, name, addresses, version, member, voter_eligible, state, conditions, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        addresses: { type: array, items: { type: string } }
        version: { type: string }
        member: { enum: [voter, observer] }
        voter_eligible: { type: boolean, description: Whether the server may be promoted when there are too few voters. }
        zone: { type: string, description: The server's failure domain; empty if not set. }
        region: { type: string, description: Absent if the server has no region. }
        state: { enum: [online, unreachable] }
        conditions:
          type: array
          description: "`membership_stuck`: the server is the leader, and a membership change has failed ten times. `state_diverged`: its log or views differ from those of the other servers, and it must rejoin with an empty data directory."
          items:
            type: object
            required: [code, detail]
            properties:
              code: { type: string }
              detail: { type: string }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
    View:
      type: object
      required: [name, kind, code_version, last_event_id, tables]
      properties:
        name: { type: string }
        kind: { enum: [core, derived] }
        code_version: { type: integer }
        last_event_id: { type: integer }
        tables: { type: array, items: { type: string } }
