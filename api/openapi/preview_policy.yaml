# Generated from PreviewPolicyFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/preview-policies:
    get:
      operationId: preview_policies.list
      summary: "List the preview policies of an org's apps"
      responses:
        "200":
          description: One page of results
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { $ref: "#/components/schemas/PreviewPolicy" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/apps/{app_id}/preview-policy:
    get:
      operationId: preview_policies.get
      summary: Get the preview policy of an app
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PreviewPolicy" }
    patch:
      operationId: preview_policies.set
      summary: "Enable previews, or change their policy"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: "An absent field is unchanged, or has its default in a new policy."
              properties:
                lifetime_seconds: { type: integer, minimum: 60, maximum: 2592000, description: How long a preview exists after its last update. The default is 3 days. }
                max_previews: { type: integer, minimum: 1, maximum: 500, description: The default is 10. }
                max_memory_bytes: { type: integer, minimum: 67108864, maximum: 70368744177664, description: For all processes of one preview. The default is 1 GiB. }
                max_volume_bytes: { type: integer, minimum: 0, maximum: 70368744177664, description: For all volumes of one preview. The default is 10 GiB. }
                sleep_after_seconds: { type: integer, minimum: 0, maximum: 86400, description: "The default is 300; 0 turns sleep off." }
                password_sha256: { type: string, pattern: "^([0-9a-f]{64})?$", description: "The SHA-256 of a password with 128 random bits, for basic authentication; empty removes it." }
                database_id: { type: string, maxLength: 64, description: "The managed database to fork; empty removes it." }
                database_variable: { type: string, pattern: "^[A-Za-z_][A-Za-z0-9_]{0,127}$", description: "The secret that receives the fork's URL. The default is DATABASE_URL." }
                database_memory_bytes: { type: integer, minimum: 268435456, maximum: 70368744177664, description: The memory of each fork. The default is 256 MiB. }
                scrub_sql: { type: string, description: "SQL that each fork runs before the preview can connect; at most 64 KiB. A change of the database discards it." }
      responses:
        "200": { $ref: "#/components/responses/PreviewPolicyMutation" }
        "201": { $ref: "#/components/responses/PreviewPolicyMutation" }
    delete:
      operationId: preview_policies.delete
      summary: "Disable previews, and delete those that exist"
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    PreviewPolicyMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/PreviewPolicy" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    PreviewFork:
      type: object
      properties:
        source_id: { $ref: "#/components/schemas/Id" }
        variable: { type: string }
        memory_bytes: { type: integer }
        scrubbed: { type: boolean }
      required: [source_id, variable, memory_bytes, scrubbed]
    PreviewSettings:
      type: object
      properties:
        lifetime_seconds: { type: integer }
        max_previews: { type: integer }
        max_memory_bytes: { type: integer }
        max_volume_bytes: { type: integer }
        sleep_after_seconds: { type: integer }
        password_sha256: { type: string }
        database: { $ref: "#/components/schemas/PreviewFork" }
      required: [lifetime_seconds, max_previews, max_memory_bytes, max_volume_bytes, sleep_after_seconds]
    PreviewPolicy:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        settings: { $ref: "#/components/schemas/PreviewSettings" }
      required: [id, resource_version, created_at, updated_at, settings, org_id, project_id, app_id, env_id]
