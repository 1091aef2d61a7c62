paths:
  /v1/orgs/{org_id}/instances/{instance_id}/exec:
    post:
      operationId: exec_sessions.create
      summary: Create a single-use grant to run a command in an instance
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [command]
              properties:
                command: { type: array, minItems: 1, maxItems: 64, items: { type: string } }
                tty: { type: boolean }
                cols: { type: integer, minimum: 1, maximum: 1000 }
                rows: { type: integer, minimum: 1, maximum: 1000 }
                stdin: { type: boolean }
                env: { type: object, additionalProperties: { type: string } }
                reason: { type: [string, "null"], maxLength: 500 }
                max_duration_s: { type: integer, minimum: 60, maximum: 86400 }
                resume_grace_s: { type: integer, minimum: 0, maximum: 300 }
      responses:
        "201": { $ref: "#/components/responses/ExecSessionMutation" }
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
  /v1/orgs/{org_id}/instances/{instance_id}/port-forwards:
    post:
      operationId: port_forwards.create
      summary: Create a single-use grant to forward ports of an instance; the session is listed with the exec sessions
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [ports]
              properties:
                ports: { type: array, minItems: 1, maxItems: 16, items: { type: integer, minimum: 1, maximum: 65535 } }
                reason: { type: [string, "null"], maxLength: 500 }
                max_duration_s: { type: integer, minimum: 60, maximum: 86400 }
      responses:
        "201": { $ref: "#/components/responses/ExecSessionMutation" }
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
  /v1/orgs/{org_id}/snapshots/{snapshot_id}/download:
    post:
      operationId: snapshots.download
      summary: Create a single-use grant for an exec session whose output is the snapshot's files as a tar archive
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
      responses:
        "201": { $ref: "#/components/responses/ExecSessionMutation" }
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/upload:
    post:
      operationId: volumes.upload
      summary: Create a single-use grant for an exec session that fills a new volume from a tar archive
      description: The session prints "filled", or "unchanged" if the volume has been mounted or filled before. It also needs volumes:write.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
      responses:
        "201": { $ref: "#/components/responses/ExecSessionMutation" }
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
  /v1/orgs/{org_id}/exec-sessions:
    get:
      operationId: exec_sessions.list
      summary: List the exec sessions of an org
      responses:
        "200":
          description: A page of sessions
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/ExecSession" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/exec-sessions/{exec_id}:
    get:
      operationId: exec_sessions.get
      summary: Get an exec session
      responses:
        "200":
          description: The session
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ExecSession" }
    delete:
      operationId: exec_sessions.revoke
      summary: End an exec session
      responses:
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
  /v1/orgs/{org_id}/exec-sessions/{exec_id}/resume:
    post:
      operationId: exec_sessions.resume
      summary: Create a new single-use token for a session whose client was disconnected
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties: {}
      responses:
        "200": { $ref: "#/components/responses/ExecSessionMutation" }
components:
  responses:
    ExecSessionMutation:
      description: The session and the receipt; the token of a grant is shown only once
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/ExecSession" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"] }
  schemas:
    ExecSession:
      type: object
      required: [id, org_id, created_at, updated_at, resource_version, instance_id, command, tty, status, expires_at]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        instance_id: { type: string }
        command: { type: array, items: { type: string } }
        ports: { type: array, items: { type: integer } }
        reason: { type: [string, "null"] }
        tty: { type: boolean }
        status: { enum: [granted, connected, ended] }
        expires_at: { type: string }
        exit_code: { type: [integer, "null"] }
        end_reason: { type: [string, "null"] }
        bytes_in: { type: [integer, "null"], description: "Bytes sent by the client; null while the session runs, or if unknown." }
        bytes_out: { type: [integer, "null"], description: "Bytes sent to the client." }
        exec_id: { type: string }
        connect_url: { type: string }
