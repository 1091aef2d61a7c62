paths:
  /v1/cluster/backups:
    get:
      operationId: cluster.backups.list
      summary: List the control plane backups of all servers
      responses:
        "200":
          description: A page of backups
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/ClusterBackup" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: cluster.backups.create
      summary: Back up the control plane to a file on the leader
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                note: { type: string, maxLength: 200 }
      responses:
        "202":
          description: The backup was requested; the leader creates it asynchronously
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt]
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/ClusterBackup" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
  /v1/cluster/backups/{backup_id}:
    get:
      operationId: cluster.backups.get
      summary: Get a control plane backup
      responses:
        "200":
          description: The backup
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClusterBackup" }
  /v1/cluster/backups/{backup_id}/verify:
    post:
      operationId: cluster.backups.verify
      summary: Verify a backup by replaying it into a temporary database; send the request to the server that has its file
      responses:
        "200":
          description: The result of the verification
          content:
            application/json:
              schema:
                type: object
                required: [server_id, backup_id, clean, last_event_id, chain_hash, differences]
                properties:
                  server_id: { $ref: "#/components/schemas/Id" }
                  backup_id: { $ref: "#/components/schemas/Id" }
                  clean: { type: boolean }
                  last_event_id: { type: integer }
                  chain_hash: { type: string }
                  differences: { type: array, items: { type: string } }
components:
  schemas:
    ClusterBackup:
      type: object
      required: [id, status, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        status: { enum: [requested, succeeded, failed, pruned] }
        note: { type: string }
        server_id: { type: string, description: "The server whose data directory holds the file, as backups/<id>.vtbackup." }
        reason: { type: string, description: Why the backup failed. }
        size_bytes: { type: integer }
        sha256: { type: string }
        last_event_id: { type: integer, description: The newest event in the backup. }
        chain_hash: { type: string, description: The chain hash of that event. }
        events: { type: integer }
        side_records: { type: integer }
