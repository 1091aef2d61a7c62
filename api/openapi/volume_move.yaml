paths:
  /v1/orgs/{org_id}/volumes/{volume_id}/move:
    post:
      operationId: volumes.move
      summary: Move a volume and its process to another node
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [target_node_id]
              properties:
                target_node_id: { $ref: "#/components/schemas/Id" }
      responses:
        "202": { $ref: "#/components/responses/VolumeMoveMutation" }
        "200": { $ref: "#/components/responses/VolumeMoveMutation" }
  /v1/orgs/{org_id}/moves:
    get:
      operationId: moves.list
      summary: List volume moves
      responses:
        "200":
          description: A page of moves
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/VolumeMove" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/moves/{volume_move_id}:
    get:
      operationId: moves.get
      summary: Get a volume move
      responses:
        "200":
          description: The move
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VolumeMove" }
  /v1/orgs/{org_id}/moves/{volume_move_id}/cancel:
    post:
      operationId: moves.cancel
      summary: Cancel a move before the new volume replaces the old one; the process resumes with the old volume
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        "200": { $ref: "#/components/responses/VolumeMoveMutation" }
components:
  responses:
    VolumeMoveMutation:
      description: The move and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/VolumeMove" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    VolumeMove:
      type: object
      required: [id, org_id, volume_id, new_volume_id, source_node_id, target_node_id, status, step, step_since, reason_code,
        detail, backup_id, restore_id, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        volume_id: { $ref: "#/components/schemas/Id" }
        new_volume_id: { $ref: "#/components/schemas/NullableText" }
        source_node_id: { $ref: "#/components/schemas/Id" }
        target_node_id: { $ref: "#/components/schemas/Id" }
        status: { enum: [running, succeeded, failed, cancelled] }
        step:
          enum: [copying, stopping, saving, restoring, starting]
          description: The process does not run between the steps stopping and starting.
        step_since: { $ref: "#/components/schemas/Time" }
        reason_code: { type: [string, "null"] }
        detail: { type: [string, "null"] }
        backup_id: { $ref: "#/components/schemas/Id" }
        restore_id: { $ref: "#/components/schemas/NullableText" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
